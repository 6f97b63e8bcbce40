package io.heliograph.alerting.query;

import com.google.common.collect.Multimap;
import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.series.SeriesSource;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Provides the series that rules are evaluated on. Thread-safe. */
@FunctionalInterface
public interface SeriesAccess {

  /** Begins one evaluation. The caller must close the result. May wait for a query slot. */
  Reading begin();

  /** As {@link #begin()}, once the series that an expression selects are ready. */
  default Reading begin(PromqlExpression expression) {
    return begin();
  }

  /** The series of a team's services. */
  default SeriesAccess ofTeam(String team) {
    throw new UnsupportedOperationException("these series have no teams");
  }

  /**
   * Prepares an expression that the PromQL engine alone cannot evaluate, for one rule.
   *
   * @param interval the evaluation interval of the rule
   * @param memory for the state that the query keeps
   * @throws RuntimeException if the expression is invalid
   */
  default StoreQuery open(StoreExpression expression, Duration interval, RuleMemory memory) {
    throw new IllegalArgumentException(
        "unsupported language: %s (expected: promql)".formatted(expression.language().text()));
  }

  /** Prepares the repetition of a rule's past evaluations; empty if no data can be late. */
  default Optional<PastQuery> openPast(PromqlExpression expression) {
    return Optional.empty();
  }

  /** Reports the expressions of the tenant's recording rules by metric, whenever they change. */
  default void onRecordings(Multimap<String, RuleExpression> recordings) {}

  /**
   * Whether a query failed because a part of the data is temporarily unreadable. The rule's alerts
   * are then sent again unchanged, so that none expires in a receiver.
   */
  default boolean isUnavailable(RuntimeException failure) {
    return false;
  }

  /**
   * Whether a query failed because it reached a limit. A truncated query must fail in this way: its
   * values are too small, or missing.
   */
  default boolean isLimit(RuntimeException failure) {
    return false;
  }

  /** One evaluation's view of the series, and its budget. Confined to one thread. */
  interface Reading extends AutoCloseable {

    SeriesSource series();

    EvaluationBudget budget();

    /**
     * Why the series that were read so far may be incomplete.
     *
     * @throws RuntimeException if the reason is a {@linkplain SeriesAccess#isLimit limit}
     */
    default Set<String> warnings() {
      return Set.of();
    }

    @Override
    void close();
  }

  /** Access to series that need no budget. */
  static SeriesAccess of(SeriesSource series) {
    return () ->
        new Reading() {
          @Override
          public SeriesSource series() {
            return series;
          }

          @Override
          public EvaluationBudget budget() {
            return EvaluationBudget.UNLIMITED;
          }

          @Override
          public void close() {}
        };
  }

  /** Creates an empty part of the tenant's memory. */
  default RuleMemory newMemory() {
    return RuleMemory.UNLIMITED;
  }
}
