package io.heliograph.query.promql.sample;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Separates cumulative counters whose samples arrive as one series, as from two processes with
 * identical resources. They are detected by a decrease without a restart, and separated by their
 * start times.
 */
public final class MixedCounters {

  /** Above this many runs, start times count as unreliable unless runs average two samples. */
  private static final int RELIABLE_RUNS_MAX = 8;

  /** Identifies the samples of a counter from one restart to the next. */
  private record Run(int sender, long start) {}

  /** One counter, across its restarts. */
  private static final class Counter {

    private final List<Integer> samples = new ArrayList<>();
    private long end;
  }

  private MixedCounters() {}

  /**
   * Returns each counter's sample indexes in time order; empty if there is only one counter.
   *
   * @param values returns a sample's value
   */
  static List<int[]> of(SampleTimes times, IntToDoubleFunction values) {
    if (times.areUniform()) {
      return List.of();
    }
    int[] sorted = times.isInOrder() ? IntStream.range(0, times.size()).toArray() : times.sorted();
    if (!areMixed(sorted, times, values)) {
      return List.of();
    }
    Map<Run, Long> ends = new HashMap<>();
    for (int sample : sorted) {
      ends.put(run(times, sample), times.time(sample));
    }
    if (ends.size() > RELIABLE_RUNS_MAX && 2 * ends.size() > sorted.length) {
      return List.of();
    }
    List<Counter> counters = new ArrayList<>();
    Map<Run, Counter> countersByRun = new HashMap<>();
    for (int sample : sorted) {
      Run run = run(times, sample);
      countersByRun
          .computeIfAbsent(
              run, absent -> counter(counters, begin(times, sample), ends.getOrDefault(run, 0L)))
          .samples
          .add(sample);
    }
    return counters.size() < 2
        ? List.of()
        : counters.stream()
            .map(counter -> counter.samples.stream().mapToInt(Integer::intValue).toArray())
            .toList();
  }

  private static boolean areMixed(int[] sorted, SampleTimes times, IntToDoubleFunction values) {
    for (int i = 1; i < sorted.length; i++) {
      int before = sorted[i - 1];
      int next = sorted[i];
      boolean isOther =
          times.sender(next) != times.sender(before)
              || haveDifferentStarts(times.start(before), times.start(next));
      if (isOther
          && values.applyAsDouble(next) < values.applyAsDouble(before)
          && times.start(next) < times.time(before)) {
        return true;
      }
    }
    return false;
  }

  /** Whether two start times are known and not the same. */
  public static boolean haveDifferentStarts(long first, long second) {
    return first != 0 && second != 0 && first != second;
  }

  private static Run run(SampleTimes times, int sample) {
    return new Run(times.sender(sample), times.start(sample));
  }

  /** The start time of a run, or the time of its first sample if that is unknown. */
  private static long begin(SampleTimes times, int sample) {
    long start = times.start(sample);
    return start == 0 ? times.time(sample) : Math.min(start, times.time(sample));
  }

  /** The counter that ended last before a run, or else a new one. */
  private static Counter counter(List<Counter> counters, long begin, long end) {
    Counter found = null;
    for (Counter counter : counters) {
      if (counter.end <= begin && (found == null || counter.end > found.end)) {
        found = counter;
      }
    }
    if (found == null) {
      found = new Counter();
      counters.add(found);
    }
    found.end = end;
    return found;
  }
}
