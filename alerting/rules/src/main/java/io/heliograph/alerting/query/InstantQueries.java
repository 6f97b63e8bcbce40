package io.heliograph.alerting.query;

import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.Answer;
import io.heliograph.promql.evaluation.Query;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.evaluation.Steps;
import io.heliograph.promql.series.Labels;
import java.util.List;

/** Evaluates expressions, each at one time. As thread-safe as its access. */
public final class InstantQueries {

  private final SeriesAccess access;
  private final Query.Settings settings;

  public InstantQueries(SeriesAccess access, Query.Settings settings) {
    this.access = access;
    this.settings = settings;
  }

  /**
   * The series that an expression gives; a scalar is one without labels.
   *
   * @param unixMillis when it is evaluated
   * @throws RuntimeException if it has no answer, takes too much, or the series can't be read
   */
  public List<VectorSample> evaluate(Expression expression, long unixMillis) {
    try (SeriesAccess.Reading reading = access.begin()) {
      return switch (expression) {
        case PromqlExpression promql -> evaluate(promql, unixMillis, reading);
        case StoreExpression other -> reading.evaluate(other, unixMillis);
      };
    }
  }

  private List<VectorSample> evaluate(
      PromqlExpression expression, long unixMillis, SeriesAccess.Reading reading) {
    Query query =
        new Query(
            expression.text(),
            expression.tree(),
            Steps.at(unixMillis),
            reading.series(),
            settings,
            reading.budget());
    return samples(QueryEvaluation.evaluate(query).value());
  }

  /**
   * The series of an instant query's answer.
   *
   * @throws IllegalArgumentException if it has another type
   */
  public static List<VectorSample> samples(Answer.Value value) {
    return switch (value) {
      case Answer.Value.Vector(List<SeriesValues> series) ->
          series.stream().map(one -> sample(one.labels(), one.values())).toList();
      case Answer.Value.Scalar(StepValues number) -> List.of(sample(Labels.EMPTY, number));
      case Answer.Value.Text ignored -> throw noVector("a string");
      case Answer.Value.Matrix ignored -> throw noVector("a range vector");
    };
  }

  private static IllegalArgumentException noVector(String type) {
    return new IllegalArgumentException(
        "rule result is not a vector or scalar: " + type + " (expected: a value a series)");
  }

  private static VectorSample sample(Labels labels, StepValues values) {
    return values.isHistogram(0)
        ? new VectorSample(labels, new VectorSample.Value.HistogramValue(values.histogramAt(0)))
        : VectorSample.of(labels, values.floatAt(0));
  }
}
