package io.heliograph.analysis.errors.scan;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Builds {@link FoundExceptions} from pages and partial results. Confined to one thread at a time.
 */
final class ExceptionCollector {

  /** Estimated memory per source, with its message. */
  private static final int SIGHTING_BYTES = 1_000;

  private final SearchBudget budget;
  private final Map<GroupSource, Sighting> sightings = new HashMap<>();
  private final Map<String, GroupSampler> samplers = new HashMap<>();
  private final TreeSet<String> warnings = new TreeSet<>();

  ExceptionCollector(SearchBudget budget) {
    this.budget = budget;
  }

  static FoundExceptions merge(List<FoundExceptions> parts, SearchBudget budget) {
    ExceptionCollector sum = new ExceptionCollector(budget);
    parts.forEach(sum::add);
    return sum.finish();
  }

  void add(Sighting sighting) {
    int sizeBefore = sightings.size();
    sightings.merge(sighting.source(), sighting, Sighting::plus);
    if (sightings.size() > sizeBefore) {
      budget.reserve(SIGHTING_BYTES);
    }
  }

  void add(Recordings recordings, TimeRange range) {
    sampler(recordings.source().groupId())
        .add(recordings, recording -> range.contains(recording.unixNanos()));
  }

  void add(FoundExceptions other) {
    other.sightings().forEach(this::add);
    other.samples().forEach((id, sample) -> sampler(id).add(sample));
    warn(other.warnings());
  }

  void warn(List<String> more) {
    warnings.addAll(more);
  }

  private GroupSampler sampler(String groupId) {
    return samplers.computeIfAbsent(groupId, _ -> new GroupSampler(budget));
  }

  /** Returns the result and releases the collector's memory. */
  FoundExceptions finish() {
    budget.release((long) sightings.size() * SIGHTING_BYTES);
    Map<String, GroupSample> samples = new HashMap<>();
    samplers.forEach((id, sampler) -> samples.put(id, sampler.finish()));
    return new FoundExceptions(List.copyOf(sightings.values()), samples, List.copyOf(warnings));
  }
}
