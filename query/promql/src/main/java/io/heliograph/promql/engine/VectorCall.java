package io.heliograph.promql.engine;

import io.heliograph.promql.engine.ElementFunctions.ElementFunction;
import io.heliograph.promql.evaluation.SeriesSink;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.range.RangeEvaluation;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.Expr.VectorSelector;
import io.heliograph.promql.syntax.ExprType;

/** A call of a function that returns an instant vector. Confined to one thread. */
record VectorCall(Invocation call) {

  void evaluate(SeriesSink sink) {
    if (call.expression().function().parameters().contains(ExprType.MATRIX)) {
      ofRanges(sink);
      return;
    }
    switch (call.name()) {
      case "absent" -> AbsentFunction.give(call.vector(), call.steps(), call::series, sink);
      case "vector" -> {
        StepValues values = StepValues.of(call.scalars().getFirst());
        sink.accept(new SeriesValues(Labels.EMPTY, false, values));
      }
      case "timestamp", "start_timestamp" -> times(sink);
      case "label_replace", "label_join" -> {
        SeriesMerger merger = new SeriesMerger(call.context());
        LabelChange change = LabelChange.of(call);
        call.series(series -> merger.add(change.apply(series)));
        merger.give(sink);
      }
      case "sort", "sort_desc", "sort_by_label", "sort_by_label_desc" ->
          new SortCall(call).evaluate(sink);
      case "info" -> new InfoCall(call).evaluate(sink);
      case "histogram_fraction", "histogram_quantile", "histogram_quantiles" ->
          new HistogramCall(call).evaluate(sink);
      default -> elements(sink);
    }
  }

  /** A function of the samples in a range. */
  private void ofRanges(SeriesSink sink) {
    Expr matrix = call.expression().arguments(ExprType.MATRIX).getFirst();
    RangeSelection selection = new RangeSelection(call.evaluator(), matrix, call.steps());
    RangeEvaluation function =
        new RangeEvaluation(
            call.context(), call.expression(), selection.bounds(), call.steps(), call::scalars);
    EvaluationPlan.Evaluation values =
        found -> selection.evaluate(function::summaries, function::operator, found);
    if (call.name().equals("absent_over_time")) {
      AbsentFunction.give(matrix, call.steps(), values, sink);
    } else {
      values.evaluate(sink);
    }
  }

  /** Emits sample timestamps or start times. Computed values have the timestamp of their step. */
  private void times(SeriesSink sink) {
    SeriesSink calculated = series -> sink.accept(series.calculated(series.values()));
    if (call.vector().bare() instanceof VectorSelector selector) {
      VectorSelection selection = new VectorSelection(call.context(), selector, call.steps());
      if (call.name().equals("timestamp")) {
        selection.times(calculated);
      } else {
        selection.startTimes(calculated);
      }
    } else if (call.name().equals("timestamp")) {
      call.series(series -> {
        StepValues times = new StepValues(call.steps().count());
        for (int step = 0; step < call.steps().count(); step++) {
          if (series.values().isPresent(step)) {
            times.set(step, call.steps().time(step) / 1e3);
          }
        }
        sink.accept(series.calculated(times));
      });
    }
  }

  /** A function that transforms each value independently. */
  private void elements(SeriesSink sink) {
    ElementFunction function = ElementFunctions.of(call.name(), call.scalars());
    if (call.expression().arguments().isEmpty()) {
      StepValues times = StepValues.of(call.steps().seconds());
      sink.accept(new SeriesValues(Labels.EMPTY, false, apply(function, times)));
      return;
    }
    call.series(
        sink.through((series, results) ->
            series.calculated(apply(function, series.values())).emitTo(results)));
  }

  private static StepValues apply(ElementFunction function, StepValues values) {
    StepValues result = new StepValues(values.steps());
    for (int step = 0; step < values.steps(); step++) {
      if (values.isPresent(step)) {
        function.apply(values, step, result);
      }
    }
    return result;
  }
}
