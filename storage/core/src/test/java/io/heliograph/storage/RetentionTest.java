package io.heliograph.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetentionTest {

  @Test
  void star_isTheSizeOfEachOtherTenant_butNotOfTheServersOwn() {
    Retention retention =
        new Retention(Duration.ZERO, 0, Map.of(), Map.of("*", 10L, "big", 99L, "_audit", 5L));

    assertThat(Stream.of("any", "big", "_audit", "_self").map(retention::sizeBytesOf))
        .containsExactly(10L, 99L, 5L, Long.MAX_VALUE);
  }
}
