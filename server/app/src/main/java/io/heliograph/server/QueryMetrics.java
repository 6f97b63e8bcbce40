package io.heliograph.server;

import io.heliograph.query.call.QueryLoad;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import java.util.function.Supplier;

/** The metrics of asking: how many queries there are, and how many were sent away. */
final class QueryMetrics {

  private static final AttributeKey<String> STATE = AttributeKey.stringKey("state");

  private QueryMetrics() {}

  static void register(Meter meter, Supplier<QueryLoad> load) {
    meter
        .gaugeBuilder("heliograph.queries")
        .ofLongs()
        .setDescription("Queries that run or wait for their turn")
        .setUnit("{query}")
        .buildWithCallback(measurement -> {
          QueryLoad now = load.get();
          measurement.record(now.running(), Attributes.of(STATE, "running"));
          measurement.record(now.waiting(), Attributes.of(STATE, "waiting"));
        });
    meter
        .counterBuilder("heliograph.queries.refused")
        .setDescription("Queries that found too many others")
        .setUnit("{query}")
        .buildWithCallback(measurement -> measurement.record(load.get().refused()));
  }
}
