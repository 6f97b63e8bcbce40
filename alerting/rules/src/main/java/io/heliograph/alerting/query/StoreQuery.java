package io.heliograph.alerting.query;

import io.heliograph.promql.series.Labels;
import java.util.Map;
import java.util.Optional;

/**
 * A {@link StoreExpression} as one rule evaluates it. It keeps state between evaluations, such as
 * the time up to which it has read. Confined to one thread at a time.
 */
@FunctionalInterface
public interface StoreQuery {

  /**
   * The series that meet the expression's condition. May wait for a query slot.
   *
   * @throws RuntimeException if the query is invalid or exceeds a limit
   */
  QueryResult evaluate(long unixMillis);

  /**
   * Names the series that already have alerts, before the first evaluation.
   *
   * @param activeAt when the alert of each series became active
   */
  default void resume(Map<Labels, Long> activeAt) {}

  /** The past evaluations; empty if late data cannot change their results. */
  default Optional<PastQuery> past() {
    return Optional.empty();
  }
}
