package io.heliograph.server.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.process.MemoryBudget;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import org.junit.jupiter.api.Test;

final class MemoryMetricsTest {

  @Test
  void reservationsOfParts_areListedByUse() {
    MemoryBudget memory = MemoryBudget.shared(900);
    memory.part(500).reserve("exports", 70);
    CurrentMetrics current = new CurrentMetrics();
    try (SdkMeterProvider meters =
        SdkMeterProvider.builder().registerMetricReader(current).build()) {
      MemoryMetrics.register(meters.get("test"), memory);

      assertThat(PrometheusText.of(current.collect()))
          .contains("\nheliograph_memory_reserved_bytes{use=\"exports\"} 70\n")
          .contains("\nheliograph_memory_budget_bytes 900\n");
    }
  }
}
