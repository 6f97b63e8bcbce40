package io.heliograph.promql.range;

import io.heliograph.promql.evaluation.Reference;
import io.heliograph.promql.evaluation.Steps;
import io.heliograph.promql.syntax.Expr.RangeEnds;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Where the ranges of an expression are.
 *
 * @param reference where they end
 * @param range their length in milliseconds
 * @param lookback how far beyond its ends a sample may be that counts, if the ends aren't plain
 */
public record RangeBounds(Reference reference, long range, RangeEnds ends, long lookback) {

  private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

  /** How much earlier than the range samples are needed. */
  public long before() {
    return ends == RangeEnds.PLAIN ? 0 : lookback;
  }

  /** How much later. */
  public long after() {
    return ends == RangeEnds.SMOOTHED ? lookback : 0;
  }

  /** Whether summaries are worth it: the ranges are long, with whole hours between their ends. */
  boolean isSummarizable(Steps steps) {
    return ends == RangeEnds.PLAIN
        && range >= HOUR_MILLIS
        && (steps.isInstant() || steps.interval() >= HOUR_MILLIS);
  }

  /** Where ranges begin and end. */
  long[] cuts(Steps steps) {
    return IntStream.range(0, steps.count())
        .mapToLong(step -> reference.of(steps.time(step)))
        .flatMap(end -> LongStream.of(end - range, end))
        .sorted()
        .distinct()
        .toArray();
  }
}
