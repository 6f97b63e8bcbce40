package io.heliograph.alertingruntime.detection;

import io.heliograph.alertingruntime.detection.step.SpanMetricSteps;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import java.util.Map;
import java.util.function.Supplier;

/** The metrics of anomaly detection. Thread-safe. */
final class DetectionMetrics {

  private static final AttributeKey<String> TENANT = AttributeKey.stringKey("tenant");
  private static final double NANOS_PER_SECOND = 1e9;

  private DetectionMetrics() {}

  static void register(
      Meter meter,
      ServerDetection detection,
      SpanMetricSteps spans,
      Supplier<Map<String, Long>> openIncidents) {
    meter
        .counterBuilder("heliograph.detection.time")
        .ofDoubles()
        .setDescription("Time spent on anomaly scoring, including reading its input")
        .setUnit("s")
        .buildWithCallback(
            measurement -> measurement.record(detection.busyNanos() / NANOS_PER_SECOND));
    meter
        .gaugeBuilder("heliograph.detection.delay")
        .setDescription("Lag of anomaly scoring behind the latest complete step")
        .setUnit("s")
        .buildWithCallback(measurement ->
            detection
                .tenants()
                .forEach((tenant, tenantDetection) ->
                    measurement.record(
                        spans.endUnixNanos(tenant) / NANOS_PER_SECOND
                            - tenantDetection.scoredUnixSeconds(),
                        Attributes.of(TENANT, tenant))));
    meter
        .gaugeBuilder("heliograph.detection.operations.left_out")
        .ofLongs()
        .setDescription(
            "Operations without a baseline because the limit on tracked operations is reached")
        .setUnit("{operation}")
        .buildWithCallback(measurement ->
            detection
                .tenants()
                .forEach((tenant, tenantDetection) ->
                    measurement.record(
                        tenantDetection.operationsOmitted(), Attributes.of(TENANT, tenant))));
    meter
        .gaugeBuilder("heliograph.detection.incidents.open")
        .ofLongs()
        .setDescription("Open incidents")
        .setUnit("{incident}")
        .buildWithCallback(measurement ->
            openIncidents
                .get()
                .forEach(
                    (tenant, count) -> measurement.record(count, Attributes.of(TENANT, tenant))));
  }
}
