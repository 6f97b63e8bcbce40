package io.heliograph.retention;

import com.google.common.collect.Comparators;
import io.heliograph.query.call.ApiErrors;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/**
 * The operator's settings for one tenant. Immutable.
 *
 * @param retention for each signal, the period of items that no rule matches
 * @param minPeriod the shortest period of a rule
 * @param maxPeriod the longest period of a rule, unless the signal's retention is longer
 * @param delay the time after a change before it can remove data
 * @param limitsSavedRules whether the operator has chosen {@code maxPeriod}, which then also
 *     shortens saved rules
 */
public record RetentionLimits(
    Map<RuleSignal, Duration> retention,
    Duration minPeriod,
    Duration maxPeriod,
    Duration delay,
    boolean limitsSavedRules) {

  public RetentionLimits {
    retention = Map.copyOf(retention);
  }

  Duration retention(RuleSignal signal) {
    return Objects.requireNonNull(retention.get(signal), "retention");
  }

  Duration maxPeriod(RuleSignal signal) {
    return Comparators.max(maxPeriod, retention(signal));
  }

  /** The nearest allowed period. */
  Duration bounded(RuleSignal signal, Duration period) {
    return Comparators.max(minPeriod, Comparators.min(period, maxPeriod(signal)));
  }

  /** The period of a saved rule. It may have been allowed by a retention that is now lower. */
  Duration inForce(RuleSignal signal, Duration period) {
    return limitsSavedRules ? bounded(signal, period) : Comparators.max(minPeriod, period);
  }

  /** Rejects a period that is not allowed, with INVALID_ARGUMENT. */
  void check(RuleSignal signal, Duration period) {
    if (!bounded(signal, period).equals(period)) {
      throw ApiErrors.invalid(
          "period",
          "%s is outside the operator's bounds (expected: %s to %s)"
              .formatted(Rule.text(period), Rule.text(minPeriod), Rule.text(maxPeriod(signal))));
    }
  }
}
