package io.heliograph.analysis.change;

import io.heliograph.analysis.change.OperationChanges.Operation;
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
  private static final long MIN_PROBE_NANOS = Duration.ofSeconds(15).toNanos();

  /** The number of calls needed to judge an operation. */
  private static final int MIN_CALLS = 40;

  private static final double ERROR_RATIO_FLOOR = 0.001;
  private static final double[] QUANTILES = {0.5, 0.9, 0.99};

  private final TimeRange range;
  private final Function<TimeRange, Map<Operation, Red>> totals;
  private final Map<TimeRange, Map<Operation, Red>> cachedTotals = new HashMap<>();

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
   * @param healthy its metrics while healthy
   * @param between from a healthy time to a time when the operation was probably degraded. If it
   *     was not, the search continues to the end of the range
   */
  OptionalLong find(Operation operation, Red now, Red healthy, TimeRange between) {
    Predicate<Red> isDegraded = degradation(now, healthy);
    long length = ComparedRanges.lengthNanos(range);
    long minProbeNanos = MIN_PROBE_NANOS;
    while (minProbeNanos < length / 4
        && (double) now.storedSpanCount() * minProbeNanos / length < MIN_CALLS) {
      minProbeNanos *= 2;
    }
    long tailNanos = Math.min(length, Math.max(minProbeNanos, length / 4));
    if (!isDegradedIn(operation, isDegraded, range.endUnixNanos() - tailNanos, tailNanos, true)) {
      return OptionalLong.empty();
    }
    long from = between.startUnixNanos();
    long to = between.endUnixNanos();
    if (to < range.endUnixNanos()
        && !isDegradedIn(operation, isDegraded, to - tailNanos, tailNanos, true)) {
      from = to - tailNanos;
      to = range.endUnixNanos();
    }
    while (to - from > 2 * minProbeNanos) {
      long middle = from + (to - from) / 2;
      long probeNanos = Math.max(minProbeNanos, (to - from) / 4);
      // The onset may be anywhere within the probed range.
      if (isDegradedIn(operation, isDegraded, middle - probeNanos / 2, probeNanos, false)) {
        to = middle + probeNanos / 2;
      } else {
        from = middle;
      }
    }
    return OptionalLong.of(from + (to - from) / 2);
  }

  private boolean isDegradedIn(
      Operation operation,
      Predicate<Red> isDegraded,
      long startUnixNanos,
      long lengthNanos,
      boolean ifUnknown) {
    TimeRange time = new TimeRange(startUnixNanos, startUnixNanos + lengthNanos);
    Red red = cachedTotals.computeIfAbsent(time, totals).get(operation);
    return (red == null || red.spanCount() == 0) ? ifUnknown : isDegraded.test(red);
  }

  /**
   * Tests for half of the degradation, on a logarithmic scale. Only the signal that rose most
   * counts, so that a few slow calls do not set the onset of errors, nor the reverse.
   */
  private static Predicate<Red> degradation(Red now, Red healthy) {
    ToDoubleFunction<Red> factor =
        failures(now) / failures(healthy) > slowdown(now, healthy)
            ? red -> failures(red) / failures(healthy)
            : red -> slowdown(red, healthy);
    double half = Math.sqrt(factor.applyAsDouble(now));
    return red -> factor.applyAsDouble(red) > half;
  }

  /** The largest factor by which a latency quantile rose. */
  private static double slowdown(Red red, Red healthy) {
    double slowdown = 0;
    for (double share : QUANTILES) {
      double before = Math.max(1, healthy.durations().quantile(share));
      slowdown = Math.max(slowdown, red.durations().quantile(share) / before);
    }
    return slowdown;
  }

  private static double failures(Red red) {
    return (double) red.errorCount() / Math.max(1, red.spanCount()) + ERROR_RATIO_FLOOR;
  }
}
