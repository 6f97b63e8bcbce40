package io.heliograph.promql.engine;

import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.promql.evaluation.PromqlQuery;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.evaluation.QueryContext;
import io.heliograph.promql.evaluation.RangeSeries;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.ExprType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Evaluates queries. */
public final class QueryEvaluation {

  private final PromqlQuery query;
  private final QueryContext context;
  private final Evaluator evaluator;

  private QueryEvaluation(PromqlQuery query) {
    this.query = query;
    this.context = new QueryContext(query);
    this.evaluator = new Evaluator(context, query.expression());
  }

  /**
   * Evaluates a query on the calling thread.
   *
   * @throws EvaluationException if evaluation fails
   */
  public static PromqlResult evaluate(PromqlQuery query) {
    QueryEvaluation evaluation = new QueryEvaluation(query);
    PromqlResult.Value value = evaluation.value();
    return evaluation.context.toResult(value, evaluation.evaluator.parts());
  }

  private PromqlResult.Value value() {
    Expr expression = query.expression();
    ExprType type = expression.type();
    boolean isInstantOnly = type == ExprType.MATRIX || type == ExprType.STRING;
    if (isInstantOnly && !query.steps().isInstant()) {
      throw new EvaluationException(
          "invalid expression type \"%s\" for range query, must be Scalar or instant Vector"
              .formatted(type));
    }
    return switch (type) {
      case STRING -> new PromqlResult.Value.Text(expression.string());
      case SCALAR ->
          new PromqlResult.Value.Scalar(StepValues.of(evaluator.scalar(expression, query.steps())));
      case VECTOR -> new PromqlResult.Value.Vector(vector(expression));
      case MATRIX -> new PromqlResult.Value.Matrix(matrix(expression));
    };
  }

  private List<SeriesValues> vector(Expr expression) {
    SeriesMerger merger = new SeriesMerger(context);
    evaluator.vector(expression, query.steps(), series -> merger.add(series.named()));
    List<SeriesValues> all = new ArrayList<>();
    merger.give(all::add);
    if (!query.steps().isInstant() || !expression.isOrdered()) {
      all.sort(Comparator.comparing(SeriesValues::labels));
    }
    return all;
  }

  private List<RangeSeries> matrix(Expr expression) {
    List<RangeSeries> all = new ArrayList<>();
    Set<Labels> seen = new HashSet<>();
    new RangeSelection(evaluator, expression, query.steps())
        .samples(unnamed -> {
          RangeSeries series = unnamed.named();
          if (!seen.add(series.labels())) {
            throw new EvaluationException(SeriesMerger.SAME_LABELS);
          }
          if (series.floats().size() + series.histograms().size() > 0) {
            all.add(context.kept(series));
          }
        });
    all.sort(Comparator.comparing(RangeSeries::labels));
    return all;
  }
}
