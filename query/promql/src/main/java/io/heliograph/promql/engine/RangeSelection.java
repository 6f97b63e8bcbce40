package io.heliograph.promql.engine;

import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.QueryContext;
import io.heliograph.promql.evaluation.RangeSeries;
import io.heliograph.promql.evaluation.SeriesOperator;
import io.heliograph.promql.evaluation.SeriesSink;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.histogram.CounterResetHint;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.range.RangeBounds;
import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.series.HistogramSamples;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.series.SampleRange.Summaries;
import io.heliograph.promql.series.SeriesBatch;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.promql.syntax.DurationExpr;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.Expr.MatrixSelector;
import io.heliograph.promql.syntax.Expr.RangeEnds;
import io.heliograph.promql.syntax.Expr.Subquery;
import io.heliograph.promql.syntax.TimeShift;
import io.heliograph.syntax.SourceRange;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Selects the samples that a range vector expression needs for all steps. Confined to one thread.
 */
final class RangeSelection {

  /** Maximum number of subquery steps: about four months at a resolution of one second. */
  private static final long SUBQUERY_TIMES_MAX = 10_000_000;

  /** Memory per subquery step while a series is evaluated. */
  private static final int TIME_BYTES = 32;

  private final Evaluator evaluator;
  private final QueryContext context;
  private final Expr expression;
  private final EvaluationSteps steps;
  private final RangeBounds bounds;

  /**
   * @param expression a selector with a range, or a subquery
   */
  RangeSelection(Evaluator evaluator, Expr expression, EvaluationSteps steps) {
    this.evaluator = evaluator;
    this.context = evaluator.context();
    this.expression = expression.bare();
    this.steps = steps;
    this.bounds =
        switch (this.expression) {
          case MatrixSelector matrix ->
              bounds(
                  matrix.series().shift(),
                  matrix.range(),
                  matrix.series().ends(),
                  matrix.location());
          case Subquery subquery ->
              bounds(subquery.shift(), subquery.range(), RangeEnds.PLAIN, subquery.location());
          default -> throw new IllegalStateException("not a matrix: " + expression);
        };
  }

  private RangeBounds bounds(
      TimeShift shift, DurationExpr range, RangeEnds ends, SourceRange location) {
    return new RangeBounds(
        context.reference(shift),
        context.positiveMillis(range, location),
        ends,
        context.query().settings().lookbackMillis());
  }

  RangeBounds bounds() {
    return bounds;
  }

  /**
   * Applies an operator to each series.
   *
   * @param summaries the summaries that may replace samples; not called for a subquery
   * @param operators supplies the operators; must be thread-safe
   */
  void evaluate(
      Supplier<Optional<Summaries>> summaries,
      Supplier<SeriesOperator<RangeSeries>> operators,
      SeriesSink sink) {
    if (expression instanceof MatrixSelector matrix) {
      select(
          matrix,
          summaries.get(),
          () -> sink.batch(operators.get().from(RangeSeries::of), context.budget()));
    } else if (expression instanceof Subquery subquery) {
      subquery(subquery, samples -> sink.throughEach(() -> operators.get().from(samples)));
    }
  }

  /** Passes each series with its samples to a sink, which may keep it. */
  void samples(Consumer<RangeSeries> sink) {
    if (expression instanceof MatrixSelector matrix) {
      select(
          matrix,
          Optional.empty(),
          () -> SeriesBatch.copying(series -> sink.accept(RangeSeries.of(series))));
    } else if (expression instanceof Subquery subquery) {
      subquery(subquery, samples -> series -> sink.accept(samples.apply(series)));
    }
  }

  /** The exclusive start of the required time range. */
  private long before() {
    return bounds.reference().of(steps.start()) - bounds.range() - bounds.before();
  }

  /** The inclusive end of the required time range. */
  private long end() {
    return bounds.reference().of(steps.end()) + bounds.after();
  }

  private void select(
      MatrixSelector matrix,
      Optional<Summaries> summaries,
      Supplier<SeriesBatch<StoredSeries>> batches) {
    Set<String> labels = context.usedLabels(matrix.series());
    SampleRange range =
        new SampleRange(
            before() + 1,
            end(),
            summaries,
            labels,
            Optional.empty(),
            Optional.of(context.keptLabels(matrix.series())),
            bounds.before() + bounds.range() + bounds.after());
    if (bounds.ends() == RangeEnds.PLAIN) {
      range = range.inSteps(steps.interval(), bounds.range());
    }
    context
        .source(matrix.series())
        .evaluate(matrix.series().matchers(), range, steps.count(), batches);
  }

  /**
   * Evaluates a subquery at the multiples of its step, which do not depend on the query's.
   *
   * @param sink returns the sink of the subquery, given the conversion of its series to samples
   */
  private void subquery(
      Subquery subquery, Function<Function<SeriesValues, RangeSeries>, SeriesSink> sink) {
    long interval =
        subquery
            .step()
            .map(step -> context.positiveMillis(step, subquery.location()))
            .orElse(context.query().settings().subqueryStepMillis());
    long start = Math.floorDiv(before(), interval) * interval + interval;
    if (start <= end()) {
      long count = (end() - start) / interval + 1;
      if (count > SUBQUERY_TIMES_MAX) {
        throw new EvaluationException(
            "subquery has %d steps (expected: at most %d); use a shorter range or a larger step"
                .formatted(count, SUBQUERY_TIMES_MAX));
      }
      context.budget().reserve(TIME_BYTES * count);
      EvaluationSteps inner = EvaluationSteps.between(start, end(), interval);
      long[] times = new long[inner.count()];
      Arrays.setAll(times, inner::time);
      evaluator.vector(
          subquery.expression(), inner, sink.apply(series -> toSamples(series, times)));
    }
  }

  private static RangeSeries toSamples(SeriesValues series, long[] times) {
    StepValues values = series.values();
    return new RangeSeries(
        series.labels(),
        series.losesName(),
        floats(values, times),
        values.hasHistograms() ? histograms(values, times) : HistogramSamples.NONE,
        List.of(),
        false,
        List.of());
  }

  private static FloatSamples floats(StepValues values, long[] stepTimes) {
    long[] times = new long[stepTimes.length];
    double[] floats = new double[stepTimes.length];
    int count = 0;
    for (int step = 0; step < stepTimes.length; step++) {
      if (values.isFloat(step)) {
        times[count] = stepTimes[step];
        floats[count++] = values.floatAt(step);
      }
    }
    return new FloatSamples(
        count == times.length ? stepTimes : Arrays.copyOf(times, count), floats, 0);
  }

  private static HistogramSamples histograms(StepValues values, long[] stepTimes) {
    int[] present = IntStream.range(0, stepTimes.length).filter(values::isHistogram).toArray();
    return new HistogramSamples(
        IntStream.of(present).mapToLong(step -> stepTimes[step]).toArray(),
        IntStream.of(present).mapToObj(step -> withoutReset(values.histogramAt(step))).toList(),
        new long[present.length]);
  }

  /** Clears reset hints, which refer to the previous sample in the store, not in the subquery. */
  private static FloatHistogram withoutReset(FloatHistogram histogram) {
    return histogram.resetHint() == CounterResetHint.GAUGE
        ? histogram
        : histogram.withResetHint(CounterResetHint.UNKNOWN);
  }
}
