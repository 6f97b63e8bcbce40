package io.heliograph.analysis.errors.scan;

import io.heliograph.storage.budget.SearchBudget;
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
  private static final int TOTAL_MAX = 400_000;

  private static final int CAPACITY_MIN = 100;

  /** Estimated memory per source, with its message. */
  private static final int SIGHTING_BYTES = 1_000;

  /** Estimated memory per sampled exception. */
  private static final int EXCEPTION_BYTES = 150;

  private final SearchBudget budget;
  private final Map<GroupSource, Sighting> sightings = new HashMap<>();
  private final Map<String, GroupSampler> samplers = new HashMap<>();
  private final TreeSet<String> warnings = new TreeSet<>();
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

  /** The level of a group's sample so far. It never falls. */
  synchronized int level(String groupId) {
    GroupSampler sampler = samplers.get(groupId);
    return sampler == null ? 0 : sampler.level();
  }

  synchronized void warn(Iterable<String> more) {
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
