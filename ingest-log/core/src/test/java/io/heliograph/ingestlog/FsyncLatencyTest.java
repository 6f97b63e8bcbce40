package io.heliograph.ingestlog;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FsyncLatencyTest {

  @Test
  void quantile_isNeverTooLow_andAtMostAQuarterTooHigh() {
    for (long nanos = 4; nanos < 1L << 40; nanos += nanos / 3) {
      FsyncLatency latency = new FsyncLatency();
      latency.record(nanos);
      latency.record(1L << 50);

      assertThat(latency.quantileNanos(0.5)).isBetween(nanos, nanos + nanos / 4);
    }
  }

  @Test
  void quantile_ignoresRarerOutliers_andDoesNotExceedTheMaximum() {
    FsyncLatency latency = new FsyncLatency();
    assertThat(latency.quantileNanos(0.99)).isZero();
    for (int i = 0; i < 99; i++) {
      latency.record(1);
    }

    latency.record(5_000);
    assertThat(latency.quantileNanos(0.99)).isBetween(1L, 2L);
    latency.record(5_000);
    assertThat(latency.quantileNanos(0.99)).isEqualTo(5_000);
  }
}
