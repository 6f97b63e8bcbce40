package io.heliograph.alertingruntime.health;

import io.heliograph.alertingruntime.health.CheckHealth.Counts;
import io.heliograph.alertingruntime.health.CheckHealth.Subject;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.function.Consumer;
import java.util.function.ToLongBiFunction;

/** The metrics of background checks. */
final class CheckMetrics {

  private static final AttributeKey<String> TENANT = AttributeKey.stringKey("tenant");
  private static final AttributeKey<String> CHECK = AttributeKey.stringKey("check");

  private CheckMetrics() {}

  static void register(Meter meter, CheckHealth health) {
    meter
        .counterBuilder("heliograph.checks.runs")
        .setDescription("Runs of background checks")
        .setUnit("{check}")
        .buildWithCallback(byCheck(health, (_, counts) -> counts.runs()));
    meter
        .counterBuilder("heliograph.checks.failures")
        .setDescription("Runs of background checks that failed or lacked data")
        .setUnit("{check}")
        .buildWithCallback(byCheck(health, (_, counts) -> counts.failures()));
    meter
        .gaugeBuilder("heliograph.checks.failing")
        .ofLongs()
        .setDescription("1 if the last run of the background check failed")
        .setUnit("{state}")
        .buildWithCallback(byCheck(health, (subject, _) -> health.isFailing(subject) ? 1 : 0));
    meter
        .counterBuilder("heliograph.detection.state_checks.skipped")
        .setDescription("Checks of lasting states that were skipped because spans were unreadable")
        .setUnit("{check}")
        .buildWithCallback(measurement -> recordSkipped(measurement, health));
  }

  private static Consumer<ObservableLongMeasurement> byCheck(
      CheckHealth health, ToLongBiFunction<Subject, Counts> value) {
    return measurement ->
        health
            .counts()
            .forEach((subject, counts) ->
                measurement.record(
                    value.applyAsLong(subject, counts),
                    Attributes.of(CHECK, subject.check().label(), TENANT, subject.tenant())));
  }

  private static void recordSkipped(ObservableLongMeasurement measurement, CheckHealth health) {
    health
        .counts()
        .forEach((subject, counts) -> {
          if (subject.check() == BackgroundCheck.STATES) {
            measurement.record(counts.incomplete(), Attributes.of(TENANT, subject.tenant()));
          }
        });
  }
}
