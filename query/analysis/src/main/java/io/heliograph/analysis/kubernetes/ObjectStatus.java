package io.heliograph.analysis.kubernetes;

import io.heliograph.api.v1.KubernetesCondition;
import io.heliograph.base.file.HumanUnits;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The status of one object over time. Immutable.
 *
 * <p>No metric says that an object was deleted: its samples only stop, as they do when the
 * Collector is down. So an object is judged at the time of its cluster's newest sample. If a pod's
 * samples end at 12:00 and those of the nodes continue, the pod is gone. If all end at 12:00, it
 * still exists, and its condition becomes unknown.
 */
final class ObjectStatus {
  /** Remote write delivers one scrape in several requests. */
  private static final long DELAY_NANOS_MAX = Duration.ofSeconds(45).toNanos();

  static final long STALE_NANOS = Duration.ofMinutes(5).toNanos();

  final ObjectKey key;

  /** The time of its first sample in the range that was read. */
  final long first;

  private final Map<StatusField, Map<String, History>> fields = new EnumMap<>(StatusField.class);
  private final Set<String> initContainers = new HashSet<>();
  private final long gone;
  private final long reportedUntil;

  /**
   * @param reportedUntil the time of the cluster's newest sample
   */
  ObjectStatus(ObjectKey key, Collection<StatusSeries> series, long reportedUntil) {
    String uid =
        series.stream()
            .filter(one -> one.field() == StatusField.PHASE)
            .max(Comparator.comparingLong(StatusSeries::last).thenComparing(StatusSeries::uid))
            .map(StatusSeries::uid)
            .orElse("");
    long earliest = Long.MAX_VALUE;
    long latest = 0;
    for (StatusSeries one : withoutUnneededFallbacks(series)) {
      if (uid.isEmpty() || one.uid().isEmpty() || one.uid().equals(uid)) {
        if (one.isOfInitContainer()) {
          initContainers.add(one.container());
        }
        fields
            .computeIfAbsent(one.field(), _ -> new HashMap<>(2))
            .merge(one.container(), new History(one.runs()), History::plus);
        if (!one.field().isUsage()) {
          earliest = Math.min(earliest, one.first());
          latest =
              Math.max(
                  latest,
                  one.last()
                      + Math.clamp(one.intervalNanos() * 3 / 2, DELAY_NANOS_MAX, STALE_NANOS));
        }
      }
    }
    this.key = key;
    this.first = earliest;
    this.gone = latest;
    this.reportedUntil = reportedUntil;
  }

  private static List<StatusSeries> withoutUnneededFallbacks(Collection<StatusSeries> series) {
    return series.stream()
        .filter(one -> !one.isFallback() || series.stream().noneMatch(other -> other.replaces(one)))
        .toList();
  }

  boolean isInitContainer(String name) {
    return initContainers.contains(name);
  }

  /** The latest time up to a given one for which the cluster has reported. */
  long reported(long time) {
    return Math.min(time, reportedUntil);
  }

  boolean exists(long time) {
    return first <= time && reported(time) <= gone;
  }

  /** The condition of an object whose cluster has stopped reporting; empty while it reports. */
  Optional<Condition> ifStale(long time) {
    long silence = time - reportedUntil;
    return silence > STALE_NANOS
        ? Optional.of(
            Condition.normal(
                KubernetesCondition.Kind.KIND_UNSPECIFIED,
                "no cluster metrics for " + HumanUnits.age(silence)))
        : Optional.empty();
  }

  History of(StatusField field) {
    return of(field, "");
  }

  History of(StatusField field, String container) {
    return fields.getOrDefault(field, Map.of()).getOrDefault(container, History.NONE);
  }

  /** The containers that have any of these fields, sorted. */
  List<String> containers(StatusField... any) {
    SortedSet<String> names = new TreeSet<>();
    for (StatusField field : any) {
      names.addAll(fields.getOrDefault(field, Map.of()).keySet());
    }
    names.remove("");
    return List.copyOf(names);
  }
}
