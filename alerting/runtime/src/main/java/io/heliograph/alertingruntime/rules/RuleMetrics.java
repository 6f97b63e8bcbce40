package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.RuleCounts;
import io.heliograph.alerting.delivery.DeliveryStatistics;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** The metrics of rules and notifications. Thread-safe. */
final class RuleMetrics {

  private static final AttributeKey<String> TENANT = AttributeKey.stringKey("tenant");
  private static final AttributeKey<String> RECEIVER = AttributeKey.stringKey("receiver");

  private final Meter meter;

  private RuleMetrics(Meter meter) {
    this.meter = meter;
  }

  /**
   * @param services the rules of each tenant, keyed by tenant
   * @param notifier supplies the delivery statistics
   */
  static void register(
      Meter meter, Map<String, TenantRules> services, Supplier<List<DeliveryStatistics>> notifier) {
    RuleMetrics metrics = new RuleMetrics(meter);
    metrics.counter(
        "heliograph.rules.evaluations",
        "Rule evaluations",
        "{evaluation}",
        measurement -> record(measurement, services, RuleCounts::evaluations));
    metrics.counter(
        "heliograph.rules.failures",
        "Failed rule evaluations",
        "{evaluation}",
        measurement -> record(measurement, services, RuleCounts::failures));
    metrics.counter(
        "heliograph.rules.missed",
        "Missed rule group evaluations",
        "{evaluation}",
        measurement -> record(measurement, services, RuleCounts::missed));
    metrics.gauge(
        "heliograph.rules.files.broken",
        "1 if the last reload of the rule files failed and the previous rules are still active",
        "{state}",
        measurement ->
            services.forEach((tenant, service) ->
                measurement.record(
                    service.service().problem().isEmpty() ? 0 : 1, Attributes.of(TENANT, tenant))));
    metrics.counter(
        "heliograph.alerts.sent",
        "Notifications (alerts, for an Alertmanager) that the receiver accepted",
        "{alert}",
        measurement -> record(measurement, notifier.get(), DeliveryStatistics::sent));
    metrics.counter(
        "heliograph.alerts.failed",
        "Notifications (alerts, for an Alertmanager) in failed delivery attempts",
        "{alert}",
        measurement -> record(measurement, notifier.get(), DeliveryStatistics::failed));
    metrics.counter(
        "heliograph.alerts.dropped",
        "Notifications (alerts, for an Alertmanager) dropped without delivery",
        "{alert}",
        measurement -> record(measurement, notifier.get(), DeliveryStatistics::dropped));
    metrics.gauge(
        "heliograph.alerts.waiting",
        "Notifications (alerts, for an Alertmanager) queued for delivery",
        "{alert}",
        measurement -> record(measurement, notifier.get(), DeliveryStatistics::waiting));
  }

  private void counter(
      String name, String description, String unit, Consumer<ObservableLongMeasurement> callback) {
    meter
        .counterBuilder(name)
        .setDescription(description)
        .setUnit(unit)
        .buildWithCallback(callback);
  }

  private void gauge(
      String name, String description, String unit, Consumer<ObservableLongMeasurement> callback) {
    meter
        .gaugeBuilder(name)
        .ofLongs()
        .setDescription(description)
        .setUnit(unit)
        .buildWithCallback(callback);
  }

  private static void record(
      ObservableLongMeasurement measurement,
      Map<String, TenantRules> services,
      ToLongFunction<RuleCounts> count) {
    services.forEach((tenant, service) ->
        measurement.record(
            count.applyAsLong(service.service().counts()), Attributes.of(TENANT, tenant)));
  }

  private static void record(
      ObservableLongMeasurement measurement,
      List<DeliveryStatistics> receivers,
      ToLongFunction<DeliveryStatistics> count) {
    receivers.forEach(receiver ->
        measurement.record(
            count.applyAsLong(receiver), Attributes.of(RECEIVER, receiver.receiver())));
  }
}
