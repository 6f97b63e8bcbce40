package io.heliograph.server.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.SdkMeterProviderBuilder;
import org.junit.jupiter.api.Test;

class MetricAliasesTest {

  @Test
  void aliasedMetric_hasTheSameValueUnderBothNames() {
    CurrentMetrics metrics = new CurrentMetrics();
    SdkMeterProviderBuilder builder = SdkMeterProvider.builder().registerMetricReader(metrics);
    MetricAliases.register(builder);

    try (SdkMeterProvider meters = builder.build()) {
      meters
          .get("test")
          .counterBuilder("heliograph.queries.refused")
          .buildWithCallback(count -> count.record(3));
      meters.get("test").counterBuilder("heliograph.other").build().add(1);

      assertThat(PrometheusText.of(metrics.collect()).lines().filter(line -> !line.startsWith("#")))
          .containsExactly(
              "heliograph_other_total 1",
              "heliograph_queries_refused_total 3",
              "heliograph_queries_rejected_total 3");
    }
  }
}
