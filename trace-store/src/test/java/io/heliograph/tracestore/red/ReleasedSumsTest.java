package io.heliograph.tracestore.red;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.testkit.release.ReleasedBytes;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The sums of spans that shards send. */
class ReleasedSumsTest {

  @Test
  void every_released_encoding_is_unchanged() throws IOException {
    Red red = new Red(_ -> {});
    red.count(false, 1_000);
    red.count(2.5, true, 70_000);
    red.count(4, false, 9_000_000);
    ByteOutput one = new ByteOutput(64);
    red.encode(one);
    ByteOutput steps = new ByteOutput(64);
    new StepSums(new TreeMap<>(Map.of(3, red, 200, new Red(_ -> {})))).encode(steps);

    Map<String, byte[]> samples = Map.of("Red", one.toByteArray(), "StepSums", steps.toByteArray());
    assertThat(ReleasedBytes.changed("sums.txt", samples)).isEmpty();
  }
}
