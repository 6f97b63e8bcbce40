package io.heliograph.server.telemetry;

import io.opentelemetry.sdk.metrics.InstrumentSelector;
import io.opentelemetry.sdk.metrics.SdkMeterProviderBuilder;
import io.opentelemetry.sdk.metrics.View;
import java.util.Map;

/**
 * Publishes metrics whose released names are unclear under a standard name too. Users' alerts and
 * dashboards depend on the released names, so those stay.
 */
final class MetricAliases {

  /** The standard name of each instrument that has an alias. */
  private static final Map<String, String> ALIASES =
      Map.of(
          "heliograph.archive.troubles", "heliograph.archive.failing_tasks",
          "heliograph.detection.operations.left_out", "heliograph.detection.operations.dropped",
          "heliograph.queries.refused", "heliograph.queries.rejected",
          "heliograph.store.frames.left_out", "heliograph.store.frames.dropped",
          "heliograph.store.frames.set_aside", "heliograph.store.frames.dead_lettered");

  private MetricAliases() {}

  static void register(SdkMeterProviderBuilder meters) {
    ALIASES.forEach((released, standard) -> {
      InstrumentSelector instrument = InstrumentSelector.builder().setName(released).build();
      // A view replaces the instrument's default stream, so the released name needs one too.
      meters.registerView(instrument, View.builder().build());
      meters.registerView(instrument, View.builder().setName(standard).build());
    });
  }
}
