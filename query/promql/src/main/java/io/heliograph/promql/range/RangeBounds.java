package io.heliograph.promql.range;

import io.heliograph.promql.evaluation.ActiveSteps;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.RangeSeries;
import io.heliograph.promql.evaluation.ReferenceTime;
import io.heliograph.promql.syntax.Expr.RangeEnds;
import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The boundaries of an expression's ranges.
 *
 * @param reference the time at which they end
 * @param range their length in milliseconds
 * @param lookback how far outside an anchored or smoothed range a sample may be, in milliseconds
 */
public record RangeBounds(ReferenceTime reference, long range, RangeEnds ends, long lookback) {

  private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

  /** How far before the range samples are needed, in milliseconds. */
  public long before() {
    return ends == RangeEnds.PLAIN ? 0 : lookback;
  }

  /** How far after the range samples are needed, in milliseconds. */
  public long after() {
    return ends == RangeEnds.SMOOTHED ? lookback : 0;
  }

  /** Whether summaries are worthwhile: both the range and the step are at least an hour. */
  boolean isSummarizable(EvaluationSteps steps) {
    return ends == RangeEnds.PLAIN
        && range >= HOUR_MILLIS
        && (steps.isInstant() || steps.interval() >= HOUR_MILLIS);
  }

  /** The sorted start and end times of all ranges. */
  long[] cuts(EvaluationSteps steps) {
    return IntStream.range(0, steps.count())
        .mapToLong(step -> reference.of(steps.time(step)))
        .flatMap(end -> LongStream.of(end - range, end))
        .sorted()
        .distinct()
        .toArray();
  }

  /** The steps at which a series can have samples or summaries in view. */
  ActiveSteps activeSteps(RangeSeries series, EvaluationSteps steps) {
    LongSummaryStatistics times = new LongSummaryStatistics();
    if (series.floats().size() > 0) {
      times.accept(series.floats().time(0));
      times.accept(series.floats().time(series.floats().size() - 1));
    }
    if (series.histograms().size() > 0) {
      times.accept(series.histograms().time(0));
      times.accept(series.histograms().time(series.histograms().size() - 1));
    }
    if (!series.summaries().isEmpty()) {
      times.accept(series.summaries().getFirst().firstTime());
      times.accept(series.summaries().getLast().lastTime());
    }
    return ActiveSteps.of(
        times.getMin() - after(), times.getMax() + before(), steps, reference, range);
  }
}
