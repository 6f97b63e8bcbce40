package io.heliograph.analysis.latency;

import com.google.common.collect.Maps;
import io.heliograph.storage.budget.SearchBudget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A sample of intervals that does not depend on the order in which they are found. Immutable.
 *
 * @param count the number of all stored intervals
 * @param intervals those that come first in {@link Interval#BY_HASH}, in that order
 * @param dropped the number of further intervals that their sampling weights stand for
 * @param weights the sampling weights above 1 of the sample's intervals
 */
record Sample(long count, List<Interval> intervals, double dropped, Map<Interval, Double> weights) {
  static final Sample EMPTY = new Sample(0, List.of(), 0, Map.of());

  /** Gives each proportion to within 3 percentage points. */
  static final int SIZE_MAX = 1_000;

  long weightedCount() {
    return count + Math.round(dropped);
  }

  Sample plus(Sample other) {
    Map<Interval, Double> all = new HashMap<>(weights);
    all.putAll(other.weights);
    return of(
        count + other.count,
        Stream.concat(intervals.stream(), other.intervals.stream()),
        dropped + other.dropped,
        all);
  }

  private static Sample of(
      long count, Stream<Interval> intervals, double dropped, Map<Interval, Double> weights) {
    List<Interval> first = intervals.sorted(Interval.BY_HASH).limit(SIZE_MAX).toList();
    return new Sample(
        count, first, dropped, Map.copyOf(Maps.filterKeys(weights, Set.copyOf(first)::contains)));
  }

  /** Samples the intervals of a scan. Confined to one thread at a time. */
  static final class Builder {
    private static final long INTERVAL_BYTES = 152;

    private final PriorityQueue<Interval> sample = new PriorityQueue<>(Interval.BY_HASH.reversed());
    private final Map<Interval, Double> weights = new HashMap<>();
    private final SearchBudget budget;
    private long count;
    private double dropped;

    Builder(SearchBudget budget) {
      this.budget = budget;
    }

    void add(Interval interval, double weight) {
      count++;
      dropped += weight - 1;
      if (sample.size() < SIZE_MAX) {
        budget.reserve(INTERVAL_BYTES);
      } else if (Interval.BY_HASH.compare(interval, sample.element()) < 0) {
        weights.remove(sample.remove());
      } else {
        return;
      }
      sample.add(interval);
      if (weight > 1) {
        weights.put(interval, weight);
      }
    }

    Sample build() {
      return of(count, sample.stream(), dropped, weights);
    }
  }
}
