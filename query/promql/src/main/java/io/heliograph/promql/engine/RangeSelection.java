package io.heliograph.promql.engine;

import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.promql.evaluation.QueryContext;
import io.heliograph.promql.evaluation.RangeSeries;
import io.heliograph.promql.evaluation.Reference;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.evaluation.Steps;
import io.heliograph.promql.histogram.CounterResetHint;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.range.RangeBounds;
import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.series.HistogramSamples;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.series.SampleRange.Summaries;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.promql.syntax.DurationExpr;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.Expr.MatrixSelector;
import io.heliograph.promql.syntax.Expr.RangeEnds;
import io.heliograph.promql.syntax.Expr.Subquery;
import io.heliograph.promql.syntax.TimeShift;
import io.heliograph.syntax.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The samples that an expression of type matrix needs for all steps. Confined to one thread. */
final class RangeSelection {

  /** More are a mistake: a second for each of four months. */
  private static final long SUBQUERY_TIMES_MAX = 10_000_000;

  /** Memory for each time while a series is evaluated. */
  private static final int TIME_BYTES = 32;

  private final Evaluator evaluator;
  private final QueryContext context;
  private final Expr expression;
  private final Steps steps;
  private final RangeBounds bounds;

  /**
   * @param expression a selector with a range, or a subquery
   */
  RangeSelection(Evaluator evaluator, Expr expression, Steps steps) {
    this.evaluator = evaluator;
    this.context = evaluator.context();
    this.expression = expression.bare();
    this.steps = steps;
    this.bounds =
        switch (this.expression) {
          case MatrixSelector matrix ->
              bounds(
                  matrix.series().shift(), matrix.range(), matrix.series().ends(), matrix.place());
          case Subquery subquery ->
              bounds(subquery.shift(), subquery.range(), RangeEnds.PLAIN, subquery.place());
          default -> throw new IllegalStateException("no matrix: " + expression);
        };
  }

  private RangeBounds bounds(TimeShift shift, DurationExpr range, RangeEnds ends, Place place) {
    return new RangeBounds(
        context.reference(shift),
        context.positiveMillis(range, place),
        ends,
        context.query().settings().lookbackMillis());
  }

  RangeBounds bounds() {
    return bounds;
  }

  /**
   * Makes something of each series by itself.
   *
   * @param summaries which of them will do; not asked for a subquery
   * @param evaluation thread-safe
   */
  <T> void evaluate(
      Supplier<Optional<Summaries>> summaries,
      Function<RangeSeries, Optional<T>> evaluation,
      Consumer<T> sink) {
    Reference reference = bounds.reference();
    long before = reference.of(steps.start()) - bounds.range() - bounds.before();
    long end = reference.of(steps.end()) + bounds.after();
    if (expression instanceof MatrixSelector matrix) {
      Set<String> labels = context.askedLabels(matrix.series());
      SampleRange range = new SampleRange(before + 1, end, summaries.get(), labels);
      Function<StoredSeries, Optional<T>> ofStored =
          series -> evaluation.apply(RangeSeries.of(series));
      context.query().source().evaluate(matrix.series().matchers(), range, ofStored, sink);
    } else if (expression instanceof Subquery subquery) {
      subquery(subquery, before, end, series -> evaluation.apply(series).ifPresent(sink));
    }
  }

  /** Evaluates a subquery at the multiples of its step, which do not depend on the query's. */
  private void subquery(Subquery subquery, long before, long end, Consumer<RangeSeries> sink) {
    long interval =
        subquery
            .step()
            .map(step -> context.positiveMillis(step, subquery.place()))
            .orElse(context.query().settings().subqueryStepMillis());
    long start = Math.floorDiv(before, interval) * interval + interval;
    if (start <= end) {
      long times = (end - start) / interval + 1;
      if (times > SUBQUERY_TIMES_MAX) {
        throw new EvaluationException(
            "times of a subquery: %d (expected: at most %d, by a shorter range or longer steps)"
                .formatted(times, SUBQUERY_TIMES_MAX));
      }
      context.budget().reserve(TIME_BYTES * times);
      Steps inner = Steps.between(start, end, interval);
      evaluator.vector(subquery.expression(), inner, series -> sink.accept(samples(series, inner)));
    }
  }

  private static RangeSeries samples(SeriesValues series, Steps steps) {
    StepValues values = series.values();
    int[] floats = IntStream.range(0, steps.count()).filter(values::isFloat).toArray();
    int[] histograms = IntStream.range(0, steps.count()).filter(values::isHistogram).toArray();
    List<FloatHistogram> histogramValues = new ArrayList<>();
    for (int step : histograms) {
      histogramValues.add(withoutReset(values.histogramAt(step)));
    }
    return new RangeSeries(
        series.labels(),
        series.losesName(),
        new FloatSamples(
            times(floats, steps), IntStream.of(floats).mapToDouble(values::floatAt).toArray(), 0),
        new HistogramSamples(
            times(histograms, steps), histogramValues, new long[histograms.length]),
        List.of(),
        false,
        List.of());
  }

  private static long[] times(int[] present, Steps steps) {
    return IntStream.of(present).mapToLong(steps::time).toArray();
  }

  /** A hint refers to the previous sample in the store, not in the subquery. */
  private static FloatHistogram withoutReset(FloatHistogram histogram) {
    return histogram.resetHint() == CounterResetHint.GAUGE
        ? histogram
        : histogram.withResetHint(CounterResetHint.UNKNOWN);
  }
}
