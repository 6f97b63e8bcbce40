package io.heliograph.logql.pipeline;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class JsonPathsTest {
  @Test
  void labels_areNamedAsByTheJsonParser() {
    assertThat(JsonPaths.of("{\"a.b\":{\"c\":1},\"2xx\":2,\" padded \":3,\"d\":{\"\":4}}"))
        .containsOnly(
            entry("a_b_c", List.of("a.b", "c")),
            entry("_2xx", List.of("2xx")),
            entry("padded", List.of(" padded ")),
            entry("d", List.of("d", "")));
  }
}
