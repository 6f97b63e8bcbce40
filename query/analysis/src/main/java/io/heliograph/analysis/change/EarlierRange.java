package io.heliograph.analysis.change;

import io.heliograph.analysis.change.OperationChanges.Operation;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.OperationSeries;
import io.heliograph.tracestore.red.Red;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The RED metrics of operations in a range before the requested one.
 *
 * @param baselineFailures the error ratio over all spans in the range
 */
record EarlierRange(TimeRange range, Map<Operation, Red> operations, double baselineFailures) {

  private static final long HISTORY_NANOS = Duration.ofDays(1).toNanos();

  static EarlierRange of(TimeRange range, List<OperationSeries> operations) {
    Map<Operation, Red> byOperation = OperationChanges.byOperation(operations);
    long spans = byOperation.values().stream().mapToLong(Red::spanCount).sum();
    long errors = byOperation.values().stream().mapToLong(Red::errorCount).sum();
    return new EarlierRange(range, byOperation, (double) errors / Math.max(1, spans));
  }

  /**
   * Returns ranges as long as {@code range}, latest first: the one immediately before it, then
   * others at doubling distances, up to a day earlier.
   */
  static List<TimeRange> before(TimeRange range) {
    long length = ComparedRanges.lengthNanos(range);
    List<TimeRange> times = new ArrayList<>();
    long distance = 0;
    do {
      long end = range.startUnixNanos() - distance;
      times.add(new TimeRange(Math.max(0, end - length), end));
      distance = Math.max(length, 2 * distance);
    } while (distance <= Math.min(HISTORY_NANOS, range.startUnixNanos()) - length);
    return times;
  }
}
