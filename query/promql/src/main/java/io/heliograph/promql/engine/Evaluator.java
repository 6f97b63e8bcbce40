package io.heliograph.promql.engine;

import io.heliograph.promql.aggregation.Aggregations;
import io.heliograph.promql.aggregation.PartialVector;
import io.heliograph.promql.evaluation.EvaluatedPart;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.QueryContext;
import io.heliograph.promql.evaluation.SeriesSink;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.syntax.BinaryOperator;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.Expr.Aggregation;
import io.heliograph.promql.syntax.Expr.Binary;
import io.heliograph.promql.syntax.Expr.Call;
import io.heliograph.promql.syntax.Expr.NumberLiteral;
import io.heliograph.promql.syntax.Expr.Signed;
import io.heliograph.promql.syntax.Expr.StringLiteral;
import io.heliograph.promql.syntax.Expr.Subquery;
import io.heliograph.promql.syntax.Expr.VectorSelector;
import io.heliograph.promql.syntax.ExprType;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Evaluates expressions at all steps at once. Series are streamed to a sink one by one, each with
 * its values at every step, so only operations on several series buffer them. Operations on single
 * series are chained to the sink, and run on the threads that read the series. Confined to one
 * thread.
 */
final class Evaluator {

  /** Functions that depend on the evaluation time. */
  private static final Set<String> TIME_DEPENDENT =
      Set.of(
          "day_of_month",
          "day_of_week",
          "day_of_year",
          "days_in_month",
          "hour",
          "minute",
          "month",
          "predict_linear",
          "time",
          "timestamp",
          "year");

  private final QueryContext context;
  private final SubexpressionCache repeated;
  private final EvaluationPlan plan = new EvaluationPlan();

  /**
   * @param root the expression that will be evaluated
   */
  Evaluator(QueryContext context, Expr root) {
    this.context = context;
    this.repeated = new SubexpressionCache(context, root);
  }

  QueryContext context() {
    return context;
  }

  /** Whether an expression's series are kept for another occurrence in the query. */
  boolean isRepeated(Expr bare) {
    return repeated.isRepeated(bare);
  }

  /** The parts evaluated so far. */
  List<EvaluatedPart> parts() {
    return plan.parts();
  }

  /** Evaluates a vector expression and passes each series to the sink once. */
  void vector(Expr expression, EvaluationSteps steps, SeriesSink sink) {
    Expr bare = expression.bare();
    plan.measure(
        context.query().parsed().print(bare),
        measured -> repeated.give(bare, steps, found -> evaluate(bare, steps, found), measured),
        sink);
  }

  private void evaluate(Expr bare, EvaluationSteps steps, SeriesSink sink) {
    if (!steps.isInstant() && isStepInvariant(bare)) {
      evaluate(
          bare,
          EvaluationSteps.at(steps.start()),
          series -> sink.accept(atEachStep(series, steps.count())));
      return;
    }
    if (context.query().source() instanceof ShardedSource shards
        && shards.isSharded()
        && FragmentRules.isPossible(bare)) {
      merge(bare, steps, shards.evaluate(QueryFragment.of(context.query(), bare, steps)), sink);
      return;
    }
    switch (bare) {
      case VectorSelector selector -> new VectorSelection(context, selector, steps).values(sink);
      case Aggregation aggregation ->
          aggregations(aggregation, steps)
              .evaluate(input -> vector(aggregation.expression(), steps, input), sink);
      case Call call -> new VectorCall(new Invocation(this, call, steps)).evaluate(sink);
      case Binary binary -> binary(binary, steps, sink);
      case Signed signed ->
          vector(
              signed.expression(),
              steps,
              signed.isNegative()
                  ? sink.through((series, results) -> results.accept(negated(series)))
                  : sink);
      default -> throw new IllegalStateException("not a vector: " + bare);
    }
  }

  private Aggregations aggregations(Aggregation aggregation, EvaluationSteps steps) {
    return new Aggregations(context, aggregation, steps, parameter -> scalar(parameter, steps));
  }

  /** Evaluates the expression of a {@link QueryFragment} on one shard. */
  PartialVector partial(Expr bare, EvaluationSteps steps) {
    return bare instanceof Aggregation aggregation
        ? aggregations(aggregation, steps)
            .partial(input -> vector(aggregation.expression(), steps, input))
        : PartialVector.collect(context, sink -> evaluate(bare, steps, sink));
  }

  private void merge(
      Expr bare, EvaluationSteps steps, List<FragmentResult> results, SeriesSink sink) {
    results.forEach(result -> context.include(result.notes(), result.statistics()));
    plan.include(results.stream().map(FragmentResult::parts).toList());
    List<PartialVector> partials = results.stream().map(FragmentResult::series).toList();
    switch (bare) {
      case Aggregation aggregation -> aggregations(aggregation, steps).merge(partials, sink);
      case Call call when FragmentRules.isAbsence(call) -> AbsentFunction.merge(partials, sink);
      default -> partials.forEach(partial -> partial.series().forEach(sink));
    }
  }

  /** Whether an expression has the same value at all steps, so that it is evaluated once. */
  private static boolean isStepInvariant(Expr expression) {
    return switch (expression) {
      case NumberLiteral number -> true;
      case StringLiteral string -> true;
      case VectorSelector selector -> selector.shift().at().isPresent();
      case Subquery subquery -> subquery.shift().at().isPresent();
      case Call call when TIME_DEPENDENT.contains(call.function().name()) -> false;
      default -> expression.parts().stream().allMatch(Evaluator::isStepInvariant);
    };
  }

  private static SeriesValues atEachStep(SeriesValues series, int steps) {
    StepValues values = new StepValues(steps);
    for (int step = 0; step < steps; step++) {
      values.take(step, 0, series.values());
    }
    return series.with(values);
  }

  private SeriesValues negated(SeriesValues series) {
    StepValues values = new StepValues(series.values().steps());
    for (int step = 0; step < values.steps(); step++) {
      if (series.values().isHistogram(step)) {
        values.set(step, series.values().histogramAt(step).times(-1));
        context.budget().reserveIfWide(values.histogramBytes(step));
      } else if (series.values().isFloat(step)) {
        values.set(step, -series.values().floatAt(step));
      }
    }
    return series.calculated(values);
  }

  private void binary(Binary binary, EvaluationSteps steps, SeriesSink sink) {
    if (binary.operator().kind() == BinaryOperator.Kind.SET) {
      new SetOperation(this, binary, steps).evaluate(sink);
      return;
    }
    ElementOperation operation =
        new ElementOperation(
            binary.operator(),
            binary.isBool(),
            context.query().settings(),
            context.notes(binary.location()),
            context.budget());
    boolean isScalarLeft = binary.left().type() == ExprType.SCALAR;
    if (isScalarLeft || binary.right().type() == ExprType.SCALAR) {
      Expr vector = isScalarLeft ? binary.right() : binary.left();
      StepValues scalars =
          StepValues.of(scalar(isScalarLeft ? binary.left() : binary.right(), steps));
      vector(
          vector,
          steps,
          sink.through((series, results) ->
              withScalar(operation, series, scalars, isScalarLeft).emitTo(results)));

      return;
    }
    new MatchedOperation(this, binary, operation, steps).evaluate(sink);
  }

  private static SeriesValues withScalar(
      ElementOperation operation, SeriesValues series, StepValues scalars, boolean isScalarLeft) {
    StepValues values = series.values();
    StepValues result =
        operation.apply(isScalarLeft ? scalars : values, isScalarLeft ? values : scalars, values);
    return operation.changesValues() ? series.calculated(result) : series.with(result);
  }

  /** Evaluates a scalar expression at each step. */
  double[] scalar(Expr expression, EvaluationSteps steps) {
    double[] values = new double[steps.count()];
    switch (expression.bare()) {
      case NumberLiteral number -> Arrays.fill(values, number.value());
      case Signed signed -> {
        values = scalar(signed.expression(), steps);
        for (int step = 0; signed.isNegative() && step < values.length; step++) {
          values[step] = -values[step];
        }
      }
      case Binary binary -> {
        double[] left = scalar(binary.left(), steps);
        double[] right = scalar(binary.right(), steps);
        Arrays.setAll(
            values,
            step ->
                context.query().settings().calculate(binary.operator(), left[step], right[step]));
      }
      case Call call -> values = new ScalarCall(new Invocation(this, call, steps)).evaluate();
      default -> throw new IllegalStateException("not a scalar: " + expression);
    }
    return values;
  }
}
