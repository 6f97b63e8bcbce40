package io.heliograph.logql.metric;

import static java.util.Objects.requireNonNull;

import io.heliograph.logql.syntax.Printer;
import io.heliograph.logql.syntax.RangeAggregation;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.series.HistogramSamples;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.estimate.EstimatedValue;
import io.heliograph.storage.estimate.SampledRows;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The series of a range aggregation after the last merge. Confined to one thread.
 *
 * @param series the slices of each series
 */
record RangeResult(
    RangeAggregation aggregation,
    PartialAggregate prototype,
    Map<Labels, SeriesSlices> series,
    EvaluationSteps steps,
    SearchBudget budget) {

  /**
   * Passes each series to the sink, sorted by labels, with a sample at each step that has lines.
   */
  void forEach(Consumer<StoredSeries> sink) {
    WindowTimes times = WindowTimes.of(aggregation, steps);
    forEach(_ -> (lines, step) -> lines.value(aggregation, times.end(step)), sink);
  }

  /** The same for the lines of a sample, with the value or a bound of each estimate. */
  void forEach(
      ToDoubleFunction<EstimatedValue> part, SampledRows sample, Consumer<StoredSeries> sink) {
    forEach(
        slices -> {
          SampledTotal.Margin margin = margin(slices, sample);
          return (lines, _) -> part.applyAsDouble(lines.estimate(aggregation, margin));
        },
        sink);
  }

  private SampledTotal.Margin margin(SeriesSlices slices, SampledRows sample) {
    if (!(prototype.empty() instanceof SampledTotal all)) {
      return SampledTotal.Margin.NONE;
    }
    IntStream.range(0, slices.size()).forEach(slice -> all.merge(slices.aggregate(slice)));
    return all.margin(sample);
  }

  /** Computes the sample of a step from the lines of its window. */
  private interface StepValue {
    double of(PartialAggregate lines, int step);
  }

  private void forEach(Function<SeriesSlices, StepValue> functions, Consumer<StoredSeries> sink) {
    long[] millis = new long[steps.count()];
    double[] values = new double[steps.count()];
    // Sorted, so that the order in which workers found the series does not affect the result.
    for (Labels labels : series.keySet().stream().sorted().toList()) {
      SeriesSlices slices = requireNonNull(series.get(labels));
      StepValue function = functions.apply(slices);
      SlidingWindow window = new SlidingWindow(slices, prototype);
      int size = 0;
      for (int step = window.advance(0); step >= 0; step = window.advance(step + 1)) {
        if (size == 0 || prototype.lineBytes() > 0) {
          budget.checkTimeToFinish();
        }
        millis[size] = steps.start() + step * steps.interval();
        values[size++] = function.of(window.aggregate(), step);
      }
      if (size > 0) {
        budget.reserve((long) (Long.BYTES + Double.BYTES) * size);
        FloatSamples samples =
            new FloatSamples(Arrays.copyOf(millis, size), Arrays.copyOf(values, size), 0);
        sink.accept(new StoredSeries(labels, samples, HistogramSamples.NONE));
      }
    }
  }

  /**
   * A line with an error has lost its labels or its value, so it would be counted wrongly.
   *
   * @throws EvaluationException if there is such a line, and the query does not ask for them
   */
  void requireNoErrors() {
    if (aggregation.query().asksForErrors()) {
      return;
    }
    Optional<Labels> failed =
        series.keySet().stream()
            .filter(labels -> !labels.get(Stage.ERROR).isEmpty())
            .min(Comparator.naturalOrder());
    if (failed.isPresent()) {
      throw new EvaluationException(
          ("pipeline error: '%s' (%s) in some lines of %s. To skip these lines, end the pipeline"
                  + " with | __error__=\"\".")
              .formatted(
                  failed.get().get(Stage.ERROR),
                  failed.get().get(Stage.ERROR_DETAILS),
                  Printer.print(aggregation.query())));
    }
  }
}
