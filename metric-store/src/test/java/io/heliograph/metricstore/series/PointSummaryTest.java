package io.heliograph.metricstore.series;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

/** Other tests use these summaries as their reference. */
final class PointSummaryTest {

  @Test
  void counterResets_addTheWholeValueBeforeThem() {
    long[] bits = DoubleStream.of(5, 10, 3, 7, 2).mapToLong(Double::doubleToRawLongBits).toArray();

    assertThat(PointSummary.of(bits, 0, bits.length, 100, 500, 1))
        .isEqualTo(new PointSummary(5, 100, 500, 1, 5, 2, 2, 10, 27, 10 + 7));
  }
}
