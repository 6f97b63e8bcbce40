package io.heliograph.analysis.slo.objective;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A condition of an alerting rule, both as PromQL and for a simulation. Immutable. */
public sealed interface BurnCondition permits BurnAlert, EarlyWarning {

  /** The burn rates before one time. A range without events has NaN. */
  @FunctionalInterface
  interface BurnRates {

    double in(Duration range, Duration offset);

    default double last(Duration range) {
      return in(range, Duration.ZERO);
    }
  }

  String severity();

  Duration shortWindow();

  Duration pendingPeriod();

  /** How far back the condition reads. */
  Duration reach();

  /** The window whose burn rate is the alert's value. */
  Duration valueWindow();

  /** PromQL that returns a burn rate while the condition holds. */
  String query(Objective objective);

  boolean holds(BurnRates rates);

  /** A clause that explains why the condition {@link #holds}. */
  String reason(BurnRates rates);

  /** Groups conditions into rules, keeping their order. */
  static <T extends BurnCondition> Map<String, List<T>> bySeverity(List<T> conditions) {
    return conditions.stream()
        .collect(
            groupingBy(BurnCondition::severity, LinkedHashMap::new, toCollection(ArrayList::new)));
  }
}
