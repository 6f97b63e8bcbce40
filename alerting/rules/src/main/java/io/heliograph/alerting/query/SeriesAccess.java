package io.heliograph.alerting.query;

import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.series.SeriesSource;
import java.util.List;

/** The port to the series that rules are evaluated on. Thread-safe. */
@FunctionalInterface
public interface SeriesAccess {

  /** Begins one evaluation, whose caller closes what it gets. May wait for its turn. */
  Reading begin();

  /** One evaluation's view of the series, and its budget. Confined to one thread. */
  interface Reading extends AutoCloseable {

    SeriesSource series();

    EvaluationBudget budget();

    /**
     * The series that an expression in another language than PromQL gives, filtered by its
     * condition.
     *
     * @throws RuntimeException if it has no answer, takes too much, or the store can't be read
     */
    default List<VectorSample> evaluate(StoreExpression expression, long unixMillis) {
      throw new IllegalArgumentException(
          "language: %s (expected: promql)".formatted(expression.language().text()));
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
}
