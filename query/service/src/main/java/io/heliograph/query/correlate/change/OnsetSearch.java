package io.heliograph.query.correlate.change;

import io.heliograph.query.correlate.change.OperationChanges.Operation;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.red.Red;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * Finds when an operation degraded, by binary search between a healthy and a degraded time.
 * Operations that degraded together probe the same ranges, which are read only once. Confined to
 * one thread.
 */
final class OnsetSearch {

  /** The shortest range to probe. */
  private static final long LEAST_NANOS = Duration.ofSeconds(15).toNanos();

  /** The number of calls needed to judge an operation. */
  private static final int TELLING_CALLS = 40;

  private static final double FEW_FAILURES = 0.001;
  private static final double[] QUANTILES = {0.5, 0.9, 0.99};

  private final TimeRange range;
  private final Function<TimeRange, Map<Operation, Red>> totals;
  private final Map<TimeRange, Map<Operation, Red>> known = new HashMap<>();

  /**
   * @param range the requested range
   * @param totals reads the RED metrics of all operations in a range
   */
  OnsetSearch(TimeRange range, Function<TimeRange, Map<Operation, Red>> totals) {
    this.range = range;
    this.totals = totals;
  }

  long endUnixNanos() {
    return range.endUnixNanos();
  }

  /**
   * Estimates when an operation degraded; empty if it has recovered by the end of the range.
   *
   * @param now its metrics in the range
   * @param well its metrics while healthy
   * @param between from a healthy time to a time when the operation was probably degraded. If it
   *     was not, the search continues to the end of the range
   */
  OptionalLong find(Operation operation, Red now, Red well, TimeRange between) {
    Predicate<Red> isDegraded = degradation(now, well);
    long length = ComparedRanges.lengthNanos(range);
    long least = LEAST_NANOS;
    while (least < length / 4 && (double) now.storedSpanCount() * least / length < TELLING_CALLS) {
      least *= 2;
    }
    long last = Math.min(length, Math.max(least, length / 4));
    if (!isBad(operation, isDegraded, range.endUnixNanos() - last, last, true)) {
      return OptionalLong.empty();
    }
    long from = between.startUnixNanos();
    long to = between.endUnixNanos();
    if (to < range.endUnixNanos() && !isBad(operation, isDegraded, to - last, last, true)) {
      from = to - last;
      to = range.endUnixNanos();
    }
    while (to - from > 2 * least) {
      long middle = from + (to - from) / 2;
      long looked = Math.max(least, (to - from) / 4);
      // The onset may be anywhere within the probed range.
      if (isBad(operation, isDegraded, middle - looked / 2, looked, false)) {
        to = middle + looked / 2;
      } else {
        from = middle;
      }
    }
    return OptionalLong.of(from + (to - from) / 2);
  }

  private boolean isBad(
      Operation operation,
      Predicate<Red> isDegraded,
      long startUnixNanos,
      long lengthNanos,
      boolean ifUnknown) {
    TimeRange time = new TimeRange(startUnixNanos, startUnixNanos + lengthNanos);
    Red red = known.computeIfAbsent(time, totals).get(operation);
    return (red == null || red.spanCount() == 0) ? ifUnknown : isDegraded.test(red);
  }

  /**
   * Tests for half of the degradation, on a logarithmic scale. Only the signal that rose most
   * counts, so that a few slow calls do not set the onset of errors, nor the reverse.
   */
  private static Predicate<Red> degradation(Red now, Red well) {
    ToDoubleFunction<Red> factor =
        failures(now) / failures(well) > slowdown(now, well)
            ? red -> failures(red) / failures(well)
            : red -> slowdown(red, well);
    double half = Math.sqrt(factor.applyAsDouble(now));
    return red -> factor.applyAsDouble(red) > half;
  }

  /** The largest factor by which a latency quantile rose. */
  private static double slowdown(Red red, Red well) {
    double slowdown = 0;
    for (double share : QUANTILES) {
      double before = Math.max(1, well.durations().quantile(share));
      slowdown = Math.max(slowdown, red.durations().quantile(share) / before);
    }
    return slowdown;
  }

  private static double failures(Red red) {
    return (double) red.errorCount() / Math.max(1, red.spanCount()) + FEW_FAILURES;
  }
}
