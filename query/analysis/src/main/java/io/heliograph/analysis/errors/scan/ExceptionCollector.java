package io.heliograph.analysis.errors.scan;

import com.google.common.math.DoubleMath;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.budget.SearchBudget;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Builds {@link FoundExceptions} from sightings, recordings and partial results. All groups have
 * the same capacity, which is halved while their samples together are too large. The result does
 * not depend on the order or the partitioning of the input. Thread-safe.
 */
final class ExceptionCollector {

  /** The size of all samples above which the capacity falls. It bounds the time of a query. */
  static final int TOTAL_MAX = 400_000;

  private static final int CAPACITY_MIN = 100;

  /**
   * Allows for a sample that is smaller than expected, and so fits the capacity a level earlier.
   */
  private static final double CERTAIN_SHARE = 0.9;

  /** Estimated memory per source, with its message. */
  private static final int SIGHTING_BYTES = 1_000;

  /** Estimated memory per sampled exception. */
  private static final int EXCEPTION_BYTES = 150;

  private final SearchBudget budget;
  private final Map<GroupSource, Sighting> sightings = new HashMap<>();
  private final Map<String, GroupSampler> samplers = new HashMap<>();
  private final Map<String, Integer> expectedLevels = new HashMap<>();
  private final TreeSet<Warning> warnings = new TreeSet<>();
  private int capacity = GroupSampler.EXCEPTIONS_MAX;

  /** The sum of the parts of the capacity that the groups need. */
  private long total;

  private long reservedBytes;

  ExceptionCollector(SearchBudget budget) {
    this.budget = budget;
  }

  static FoundExceptions merge(List<FoundExceptions> parts, SearchBudget budget) {
    ExceptionCollector sum = new ExceptionCollector(budget);
    for (FoundExceptions part : parts) {
      part.sightings().forEach(sum::add);
      for (GroupSample sample : part.samples().values()) {
        sample.sources().forEach(recordings -> sum.add(recordings, sample.level()));
      }
      sum.warn(part.warnings());
    }
    return sum.finish();
  }

  synchronized void add(Sighting sighting) {
    sightings.merge(sighting.source(), sighting, Sighting::plus);
    reserve();
  }

  /**
   * @param level the level of the sample that the recordings are from
   */
  synchronized void add(Recordings recordings, int level) {
    GroupSampler sampler =
        samplers.computeIfAbsent(recordings.source().groupId(), _ -> new GroupSampler());
    total -= sampler.limitTo(capacity);
    sampler.add(recordings, level);
    total += sampler.limitTo(capacity);
    while (total > TOTAL_MAX && capacity / 2 >= CAPACITY_MIN) {
      capacity /= 2;
      total = samplers.values().stream().mapToLong(each -> each.limitTo(capacity)).sum();
    }
    reserve();
  }

  private void reserve() {
    long neededBytes = (long) sightings.size() * SIGHTING_BYTES + total * EXCEPTION_BYTES;
    if (neededBytes > reservedBytes) {
      budget.reserve(neededBytes - reservedBytes);
      reservedBytes = neededBytes;
    }
  }

  /**
   * Raises the {@link #level}s to those that some numbers of exceptions will almost surely cause.
   *
   * @param counts by group, a lower bound of the exceptions that will be added
   */
  synchronized void expect(Map<String, Long> counts) {
    long[] least =
        counts.values().stream().mapToLong(count -> (long) (CERTAIN_SHARE * count)).toArray();
    int limit = capacity;
    while (limit / 2 >= CAPACITY_MIN && total(least, limit) > TOTAL_MAX) {
      limit /= 2;
    }
    for (Map.Entry<String, Long> group : counts.entrySet()) {
      double excess = CERTAIN_SHARE * group.getValue() / limit;
      if (excess > 1) {
        expectedLevels.merge(
            group.getKey(), DoubleMath.log2(excess, RoundingMode.CEILING), Math::max);
      }
    }
  }

  private static long total(long[] counts, int capacity) {
    return Arrays.stream(counts).map(count -> Math.min(count, capacity)).sum();
  }

  /** The level at which a group still needs recordings. It never falls. */
  synchronized int level(String groupId) {
    GroupSampler sampler = samplers.get(groupId);
    return Math.max(sampler == null ? 0 : sampler.level(), expectedLevels.getOrDefault(groupId, 0));
  }

  synchronized void warn(Iterable<Warning> more) {
    more.forEach(warnings::add);
  }

  /** Returns the result and releases the collector's memory. The caller reserves what it keeps. */
  synchronized FoundExceptions finish() {
    budget.release(reservedBytes);
    Map<String, GroupSample> samples = new HashMap<>();
    samplers.forEach((id, sampler) -> samples.put(id, sampler.finish()));
    return new FoundExceptions(List.copyOf(sightings.values()), samples, List.copyOf(warnings));
  }
}
