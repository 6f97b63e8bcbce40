package io.heliograph.server.telemetry;

import io.heliograph.base.process.MemoryBudget;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;

/** The use of the process's memory budget, which explains backpressure and failed queries. */
final class MemoryMetrics {

  private static final AttributeKey<String> USE = AttributeKey.stringKey("use");

  private MemoryMetrics() {}

  static void register(Meter meter, MemoryBudget memory) {
    meter
        .gaugeBuilder("heliograph.memory.reserved")
        .setDescription("Reserved part of the memory budget")
        .setUnit("By")
        .ofLongs()
        .buildWithCallback(gauge ->
            memory
                .tags()
                .forEach(tag -> gauge.record(memory.usedBytes(tag), Attributes.of(USE, tag))));
    meter
        .gaugeBuilder("heliograph.memory.budget")
        .setDescription("Size of the memory budget")
        .setUnit("By")
        .ofLongs()
        .buildWithCallback(gauge -> gauge.record(memory.limitBytes()));
  }
}
