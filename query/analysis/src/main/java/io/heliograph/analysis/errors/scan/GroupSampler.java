package io.heliograph.analysis.errors.scan;

import io.heliograph.storage.budget.SearchBudget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Collects a bounded sample of one group. It halves the sample by key hash whenever it is full, so
 * the result does not depend on the order or the partitioning of its input. Confined to one thread
 * at a time.
 */
final class GroupSampler {

  private static final int EXCEPTIONS_MAX = 20_000;

  /** Estimated memory per sampled exception, including that of the later count. */
  private static final int EXCEPTION_BYTES = 200;

  private final SearchBudget budget;
  private final Map<GroupSource, Map<Recording.Key, Recording>> sources = new HashMap<>();
  private int level;
  private int reserved;

  GroupSampler(SearchBudget budget) {
    this.budget = budget;
  }

  void add(Recordings recordings, Predicate<Recording> isWanted) {
    Map<Recording.Key, Recording> kept =
        sources.computeIfAbsent(recordings.source(), _ -> new HashMap<>());
    for (Recording recording : recordings.list()) {
      if (isWanted.test(recording) && (level == 0 || recording.key().isSampled(level))) {
        kept.merge(recording.key(), recording, Recording::plus);
      }
    }
    while (size() > EXCEPTIONS_MAX) {
      raiseLevel(level + 1);
    }
    int size = size();
    if (size > reserved) {
      budget.reserve((long) (size - reserved) * EXCEPTION_BYTES);
      reserved = size;
    }
  }

  void add(GroupSample sample) {
    if (sample.level() > level) {
      raiseLevel(sample.level());
    }
    sample.sources().forEach(recordings -> add(recordings, _ -> true));
  }

  private int size() {
    int size = 0;
    for (Map<Recording.Key, Recording> kept : sources.values()) {
      size += kept.size();
    }
    return size;
  }

  private void raiseLevel(int newLevel) {
    level = newLevel;
    sources.values().forEach(kept -> kept.keySet().removeIf(key -> !key.isSampled(newLevel)));
  }

  /** Returns the sample and releases the sampler's memory. The caller reserves what it keeps. */
  GroupSample finish() {
    budget.release((long) reserved * EXCEPTION_BYTES);
    reserved = 0;
    return new GroupSample(
        level,
        sources.entrySet().stream()
            .map(each -> new Recordings(each.getKey(), List.copyOf(each.getValue().values())))
            .toList());
  }
}
