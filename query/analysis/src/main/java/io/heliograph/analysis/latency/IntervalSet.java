package io.heliograph.analysis.latency;

import com.google.common.primitives.Longs;
import io.heliograph.storage.budget.SearchBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The counts, examples and samples of a set of intervals. They do not depend on how the intervals
 * were divided among pages, threads and shards. Immutable.
 *
 * @param examples ascending, and including the shortest interval at or above each percentile, and
 *     the longest interval
 * @param dropped the number of further intervals that the sampling weights stand for
 * @param droppedNegative the same for the negative intervals
 */
record IntervalSet(
    long count,
    long negativeCount,
    List<Interval> examples,
    Sample typical,
    Sample tail,
    double dropped,
    double droppedNegative) {

  static final IntervalSet EMPTY =
      new IntervalSet(0, 0, List.of(), Sample.EMPTY, Sample.EMPTY, 0, 0);

  /**
   * The bounds of the bands in nanoseconds, all inclusive.
   *
   * @param percentiles the lengths that need an example, ascending
   */
  record Limits(long typicalFrom, long typicalTo, long tailFrom, List<Long> percentiles) {}

  IntervalSet plus(IntervalSet other) {
    return new IntervalSet(
        count + other.count,
        negativeCount + other.negativeCount,
        Stream.concat(examples.stream(), other.examples.stream())
            .sorted(Interval.BY_LENGTH)
            .toList(),
        typical.plus(other.typical),
        tail.plus(other.tail),
        dropped + other.dropped,
        droppedNegative + other.droppedNegative);
  }

  long weightedCount() {
    return count + Math.round(dropped);
  }

  /** The intervals of both samples. */
  Stream<Interval> sampled() {
    return Stream.concat(typical.intervals().stream(), tail.intervals().stream());
  }

  /** The shortest interval at or above a percentile, or else the longest. Needs an interval. */
  Interval example(long percentileNanos) {
    return examples.stream()
        .filter(example -> example.nanos() >= percentileNanos)
        .findFirst()
        .orElse(examples.getLast());
  }

  /** Collects the intervals of a scan. Confined to one thread at a time. */
  static final class Builder {

    private final Limits limits;
    private final long[] percentiles;

    /** By percentile: the shortest interval from it to the next one. */
    private final @Nullable Interval[] shortest;

    private final Sample.Builder typical;
    private final Sample.Builder tail;
    private @Nullable Interval longest;
    private long count;
    private long negativeCount;
    private double dropped;
    private double droppedNegative;

    Builder(Limits limits, SearchBudget budget) {
      this.limits = limits;
      this.percentiles = Longs.toArray(limits.percentiles);
      this.shortest = new Interval[percentiles.length];
      this.typical = new Sample.Builder(budget);
      this.tail = new Sample.Builder(budget);
    }

    void add(Interval interval, double weight) {
      long nanos = interval.nanos();
      if (nanos >= limits.typicalFrom && nanos <= limits.typicalTo) {
        typical.add(interval, weight);
      }
      if (nanos >= limits.tailFrom) {
        tail.add(interval, weight);
      }
      count++;
      negativeCount += nanos < 0 ? 1 : 0;
      dropped += weight - 1;
      droppedNegative += nanos < 0 ? weight - 1 : 0;
      addExample(interval);
    }

    private void addExample(Interval interval) {
      if (longest == null || Interval.BY_LENGTH.compare(interval, longest) > 0) {
        longest = interval;
      }
      int passed = 0;
      while (passed < percentiles.length && percentiles[passed] <= interval.nanos()) {
        passed++;
      }
      if (passed > 0) {
        Interval known = shortest[passed - 1];
        if (known == null || Interval.BY_LENGTH.compare(interval, known) < 0) {
          shortest[passed - 1] = interval;
        }
      }
    }

    IntervalSet build() {
      List<Interval> examples = new ArrayList<>();
      for (Interval example : shortest) {
        if (example != null) {
          examples.add(example);
        }
      }
      if (longest != null) {
        examples.add(longest);
      }
      return new IntervalSet(
          count, negativeCount, examples, typical.build(), tail.build(), dropped, droppedNegative);
    }
  }
}
