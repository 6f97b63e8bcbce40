package io.heliograph.analysis.change;

import static java.util.Objects.requireNonNull;

import io.heliograph.analysis.change.OperationChanges.Operation;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.red.Red;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The operations that have more errors or higher latency than at some time in the last day. A fault
 * that started before the requested range shows no change against the range immediately before, so
 * the baseline is a time when the operations were healthy. An operation without earlier spans has
 * not degraded. Immutable.
 */
final class DegradedOperations {

  private static final double MIN_FAILURE_FACTOR = 1.2;

  /** A smaller factor is normal variation between day and night. */
  private static final double MIN_DURATION_FACTOR = 2;

  /** The uncertainty of an onset time. */
  private static final long MARGIN_NANOS = Duration.ofMinutes(1).toNanos();

  private final Map<Operation, Red> now;
  private final List<EarlierRange> times;

  /** For each degraded operation, the index of the latest time at which it was healthy. */
  private final Map<Operation, Integer> healthyAt = new HashMap<>();

  private final int healthiest;

  /**
   * @param times latest first, at least one
   */
  DegradedOperations(Map<Operation, Red> now, List<EarlierRange> times) {
    this.now = now;
    this.times = times;
    int[] healthy = new int[times.size()];
    now.forEach((operation, red) -> {
      for (int i = times.size() - 1; i >= 0; i--) {
        EarlierRange time = times.get(i);
        Red earlier = time.operations().get(operation);
        if (earlier != null && isWorse(red, earlier, time.baselineFailures())) {
          healthyAt.put(operation, i);
          healthy[i]++;
        }
      }
    });
    this.healthiest =
        IntStream.range(0, healthy.length)
            .reduce(0, (best, next) -> healthy[next] > healthy[best] ? next : best);
  }

  private static boolean isWorse(Red now, Red earlier, double baselineFailures) {
    return OperationShift.moreFailures(now, earlier, baselineFailures) >= MIN_FAILURE_FACTOR
        || OperationShift.slower(now, earlier) >= MIN_DURATION_FACTOR;
  }

  /**
   * Returns the latest range in which most degraded operations were healthy, moved to just before
   * the first onset. If none has degraded, returns the range immediately before.
   *
   * @param since the onset times
   */
  TimeRange baseline(Map<Operation, Long> since) {
    TimeRange healthy = times.get(healthiest).range();
    OptionalLong onset =
        since.values().stream()
            .mapToLong(time -> time - MARGIN_NANOS)
            .filter(time -> time > healthy.startUnixNanos())
            .min();
    if (onset.isEmpty()) {
      return healthy;
    }
    long end = Math.min(times.getFirst().range().endUnixNanos(), onset.getAsLong());
    return new TimeRange(Math.max(0, end - ComparedRanges.lengthNanos(healthy)), end);
  }

  /**
   * Estimates onset times, omitting operations that have recovered.
   *
   * @param limit how many operations to examine, starting with the most spans
   */
  Map<Operation, Long> since(int limit, OnsetSearch search) {
    Map<Operation, Long> since = new HashMap<>();
    busiest(limit)
        .forEach(entry -> {
          int index = entry.getValue();
          EarlierRange healthy = times.get(index);
          TimeRange between =
              new TimeRange(
                  healthy.range().startUnixNanos(),
                  index == 0 ? search.endUnixNanos() : times.get(index - 1).range().endUnixNanos());
          search
              .find(
                  entry.getKey(),
                  red(entry.getKey()),
                  requireNonNull(healthy.operations().get(entry.getKey())),
                  between)
              .ifPresent(time -> since.put(entry.getKey(), time));
        });
    return since;
  }

  /** The operations that {@link #since} examines. */
  Set<Operation> examined(int limit) {
    return busiest(limit).map(Map.Entry::getKey).collect(Collectors.toSet());
  }

  private Stream<Map.Entry<Operation, Integer>> busiest(int limit) {
    return healthyAt.entrySet().stream()
        .sorted(Comparator.comparingLong(entry -> -red(entry.getKey()).spanCount()))
        .limit(limit);
  }

  private Red red(Operation operation) {
    return requireNonNull(now.get(operation));
  }
}
