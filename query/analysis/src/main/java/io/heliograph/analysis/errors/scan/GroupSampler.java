package io.heliograph.analysis.errors.scan;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects a bounded sample of one group. It halves the sample by key hash whenever it is full, so
 * the result does not depend on the order or the partitioning of its input. Confined to one thread
 * at a time.
 */
final class GroupSampler {

  /** The highest capacity. */
  static final int EXCEPTIONS_MAX = 20_000;

  /** Recordings stay in the order of their allocation, which saves cache misses. */
  private final Map<GroupSource, Map<Recording.Key, Recording>> sources = new HashMap<>();

  private int level;
  private int size;

  int level() {
    return level;
  }

  /**
   * @param sampleLevel the level of the sample that the recordings are from
   */
  void add(Recordings recordings, int sampleLevel) {
    if (sampleLevel > level) {
      raiseLevel(sampleLevel);
    }
    Map<Recording.Key, Recording> kept =
        sources.computeIfAbsent(recordings.source(), _ -> new LinkedHashMap<>());
    size -= kept.size();
    for (Recording recording : recordings.list()) {
      if (level == sampleLevel || recording.key().isSampled(level)) {
        kept.merge(recording.key(), recording, Recording::plus);
      }
    }
    size += kept.size();
  }

  /**
   * Halves the sample until it fits a capacity.
   *
   * @return the part of the capacity that the group needs, which never falls as it gets recordings
   */
  int limitTo(int capacity) {
    while (size > capacity) {
      raiseLevel(level + 1);
    }
    return level > 0 ? capacity : size;
  }

  private void raiseLevel(int newLevel) {
    level = newLevel;
    size = 0;
    for (Map<Recording.Key, Recording> kept : sources.values()) {
      kept.keySet().removeIf(key -> !key.isSampled(newLevel));
      size += kept.size();
    }
  }

  GroupSample finish() {
    return new GroupSample(
        level,
        sources.entrySet().stream()
            .map(each -> new Recordings(each.getKey(), List.copyOf(each.getValue().values())))
            .toList());
  }
}
