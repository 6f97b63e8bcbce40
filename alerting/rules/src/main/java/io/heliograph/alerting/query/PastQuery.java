package io.heliograph.alerting.query;

import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.SeriesValues;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Repeats the past evaluations of one rule, on the data that is stored now. Times are Unix
 * milliseconds. Confined to one thread at a time.
 */
public interface PastQuery {

  /**
   * The earliest and the latest time whose data may have changed.
   *
   * @param hasRemovals whether data may have been removed
   */
  record Change(long first, long last, boolean hasRemovals) {}

  /**
   * @param warnings the reasons why the series may be incomplete
   */
  record Result(List<SeriesValues> series, Set<String> warnings) {}

  /** How much older than an evaluation its missing data must be to count as late. */
  long delayMillis();

  /**
   * Whether missing data can cause a result, as with {@code rate(x[1m]) < 10}. It can change with
   * the tenant's recording rules.
   */
  boolean needsAllData();

  /**
   * The change of a range, both ends included, since the previous call. In the first call, all
   * times have changed, with removals.
   */
  Optional<Change> change(long from, long to);

  /**
   * Evaluates the rule at each step. May wait for a query slot.
   *
   * @throws RuntimeException if the query fails or exceeds a limit
   */
  Result evaluate(EvaluationSteps steps);
}
