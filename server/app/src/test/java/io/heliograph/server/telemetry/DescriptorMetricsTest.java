package io.heliograph.server.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import org.junit.jupiter.api.Test;

class DescriptorMetricsTest {

  @Test
  void descriptors_haveTheNamesOfPrometheus() {
    CurrentMetrics current = new CurrentMetrics();
    try (SdkMeterProvider meters =
        SdkMeterProvider.builder().registerMetricReader(current).build()) {
      DescriptorMetrics.register(meters.get("test"));

      assertThat(PrometheusText.of(current.collect()))
          .containsPattern("\nprocess_open_fds [1-9]\\d*\n")
          .containsPattern("\nprocess_max_fds [1-9]\\d*\n");
    }
  }
}
