package io.heliograph.analysis.slo.openslo;

import io.heliograph.analysis.slo.objective.DurationFields;
import io.heliograph.api.v1.Slo;
import io.heliograph.api.v1.SloAlert;
import io.heliograph.promql.syntax.Durations;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts the alert policies of one OpenSLO object. Confined to one thread. */
final class SpecAlerts {

  /** Aliases and references could otherwise multiply the work of a small file. */
  private static final int ITEMS_MAX = 10;

  private final SpecObjects objects;

  /** The conditions of one severity form one rule, which has one pending period. */
  private final Map<String, Duration> pendingBySeverity = new HashMap<>();

  SpecAlerts(SpecObjects objects) {
    this.objects = objects;
  }

  /** Without policies, the SLO keeps the default alerts. */
  void addTo(Slo.Builder slo, SpecValue spec) {
    List<SpecValue> policies = limited(spec, "alertPolicies");
    for (SpecValue policy : policies) {
      resolve("AlertPolicy", "alertPolicyRef", policy).ifPresent(found -> addPolicy(slo, found));
    }
    for (SloAlert.Builder alert : slo.getAlertsBuilderList()) {
      Duration pending = pendingBySeverity.getOrDefault(alert.getSeverity(), Duration.ZERO);
      alert.setPendingPeriod(pending.isZero() ? "" : DurationFields.text(pending));
    }
    if (!policies.isEmpty() && slo.getAlertsCount() == 0) {
      objects.notice(policies.getFirst(), "no policy has a usable condition, so alerts are paused");
      slo.setAlertsPaused(true);
    }
  }

  private static List<SpecValue> limited(SpecValue owner, String field) {
    List<SpecValue> items = owner.list(field);
    if (items.size() > ITEMS_MAX) {
      throw owner.error("too many %s (expected: at most %d)".formatted(field, ITEMS_MAX));
    }
    return items;
  }

  /** The spec of a list item that is a name, a reference or an inline object. */
  private Optional<SpecValue> resolve(String kind, String referenceField, SpecValue item) {
    Optional<SpecValue> reference =
        item.yaml().isMapping() ? item.find(referenceField) : Optional.of(item);
    if (reference.isEmpty()) {
      return Optional.of(SpecObjects.inlineSpec(item));
    }
    Optional<SpecValue> spec = objects.spec(kind, reference.get());
    if (spec.isEmpty()) {
      objects.notice(
          item,
          "ignored the %s %s, which is in none of the files"
              .formatted(kind, reference.get().literal()));
    }
    return spec;
  }

  private void addPolicy(Slo.Builder slo, SpecValue policy) {
    policy
        .find("alertWhenNoData")
        .filter(SpecValue::flag)
        .ifPresent(field -> objects.notice(field, "alertWhenNoData is not supported"));
    policy
        .find("notificationTargets")
        .ifPresent(field ->
            objects.notice(
                field,
                "notification targets are not imported; route the labels slo and severity to a receiver"));
    if (policy.find("alertWhenBreaching").map(SpecValue::flag).orElse(true)) {
      for (SpecValue condition : limited(policy, "conditions")) {
        resolve("AlertCondition", "conditionRef", condition)
            .flatMap(this::alert)
            .ifPresent(slo::addAlerts);
      }
    }
  }

  private Optional<SloAlert> alert(SpecValue spec) {
    SpecValue condition = spec.require("condition");
    if (!condition.find("kind").map(SpecValue::keyword).orElse("burnrate").equals("burnrate")) {
      objects.notice(condition, "ignored a condition that is not of the kind burnrate");
      return Optional.empty();
    }
    // OpenSLO's own examples use lte for a burn rate that exceeds the threshold.
    condition
        .find("op")
        .filter(op -> op.keyword().startsWith("lt"))
        .ifPresent(op -> objects.notice(op, "the alert fires above the threshold, not below it"));
    String severity = spec.find("severity").map(SpecValue::literal).orElse("critical");
    Duration pending = condition.find("alertAfter").map(SpecAlerts::duration).orElse(Duration.ZERO);
    if (!pendingBySeverity.computeIfAbsent(severity, _ -> pending).equals(pending)) {
      objects.notice(condition, "all conditions of one severity use the first one's alertAfter");
    }
    return Optional.of(
        SloAlert.newBuilder()
            .setSeverity(severity)
            .setBurnRate(condition.require("threshold").number().doubleValue())
            .setLongWindow(window(condition.require("lookbackWindow")))
            .setShortWindow(condition.find("controlLookbackWindow").map(this::window).orElse(""))
            .build());
  }

  private String window(SpecValue value) {
    Duration window = DurationFields.roundedUp(duration(value));
    if (!window.equals(duration(value))) {
      objects.notice(value, "rounded the window up to " + DurationFields.text(window));
    }
    return DurationFields.text(window);
  }

  private static Duration duration(SpecValue value) {
    return Durations.millis(SpecWindows.minutes(value))
        .map(Duration::ofMillis)
        .orElseThrow(() -> value.invalid("a duration such as 5m, 1h or 3d"));
  }
}
