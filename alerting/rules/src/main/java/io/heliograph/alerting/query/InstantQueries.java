package io.heliograph.alerting.query;

import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.PromqlQuery;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Evaluates instant queries. Thread-safe if its series access is. */
public final class InstantQueries {

  private final SeriesAccess access;
  private final PromqlQuery.Settings settings;

  public InstantQueries(SeriesAccess access, PromqlQuery.Settings settings) {
    this.access = access;
    this.settings = settings;
  }

  /**
   * Evaluates an expression. A scalar result becomes one series without labels.
   *
   * @param unixMillis the evaluation time
   * @throws RuntimeException if evaluation fails, exceeds a limit, or cannot read the series
   */
  public List<VectorSample> evaluate(PromqlExpression expression, long unixMillis) {
    return query(expression, unixMillis, Set.of()).samples();
  }

  /**
   * Evaluates an expression, and also returns the warnings about incomplete data.
   *
   * @param labels the labels that all series get from their resource or scope, as if a {@code by}
   *     clause named them
   */
  public QueryResult query(PromqlExpression expression, long unixMillis, Set<String> labels) {
    try (SeriesAccess.Reading reading = access.begin(expression)) {
      PromqlQuery query =
          new PromqlQuery(
              expression.text(),
              expression.tree(),
              EvaluationSteps.at(unixMillis),
              reading.series().withLabels(labels),
              settings,
              reading.budget());
      List<VectorSample> samples = samples(QueryEvaluation.evaluate(query).value());
      return new QueryResult(samples, reading.warnings(), Set.of());
    }
  }

  /** As {@link SeriesAccess#isLimit}. */
  public boolean isLimit(RuntimeException failure) {
    return access.isLimit(failure);
  }

  /** As {@link SeriesAccess#open}. */
  public StoreQuery open(StoreExpression expression, Duration interval, RuleMemory memory) {
    return access.open(expression, interval, memory);
  }

  /**
   * The series of an instant query's result.
   *
   * @throws IllegalArgumentException if it has another type
   */
  public static List<VectorSample> samples(PromqlResult.Value value) {
    return switch (value) {
      case PromqlResult.Value.Vector(List<SeriesValues> series) ->
          series.stream().map(one -> sample(one.labels(), one.values(), 0)).toList();
      case PromqlResult.Value.Scalar(StepValues number) -> List.of(sample(Labels.EMPTY, number, 0));
      case PromqlResult.Value.Text ignored -> throw noVector("a string");
      case PromqlResult.Value.Matrix ignored -> throw noVector("a range vector");
    };
  }

  private static IllegalArgumentException noVector(String type) {
    return new IllegalArgumentException(
        "rule result is not a vector or scalar: " + type + " (expected: one value per series)");
  }

  /** The value at a step; a staleness marker if there is none. */
  public static VectorSample sample(Labels labels, StepValues values, int step) {
    return values.isHistogram(step)
        ? new VectorSample(labels, new VectorSample.Value.HistogramValue(values.histogramAt(step)))
        : VectorSample.of(labels, values.floatAt(step));
  }
}
