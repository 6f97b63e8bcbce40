package io.heliograph.alerting.notification;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import io.heliograph.promql.series.Labels;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A set of silences. An alert is matched against them once, and not again for each receiver and
 * evaluation. Thread-safe.
 */
final class Silences {

  private static final int CACHED_ALERTS_MAX = 10_000;

  private final List<Silence> all;
  private final LoadingCache<Labels, List<Silence>> matching;
  private final LoadingCache<IncidentNotice, IncidentLabels> incidents;

  Silences(List<Silence> silences) {
    this.all = List.copyOf(silences);
    this.matching =
        CacheBuilder.newBuilder()
            .maximumSize(CACHED_ALERTS_MAX)
            .build(
                CacheLoader.from(
                    labels -> all.stream().filter(one -> one.matches(labels)).toList()));
    // Weak keys are compared by identity, which is cheaper than comparing hundreds of services.
    this.incidents =
        CacheBuilder.newBuilder()
            .weakKeys()
            .build(CacheLoader.from(notice -> new IncidentLabels(notice, all)));
  }

  IncidentLabels of(IncidentNotice incident) {
    return incidents.getUnchecked(incident);
  }

  /** The name of the first silence that suppresses an alert at a time. */
  Optional<String> covering(Labels labels, long unixMillis) {
    return firstActive(matching(labels), unixMillis);
  }

  static Optional<String> firstActive(List<Silence> silences, long unixMillis) {
    for (Silence silence : silences) {
      if (silence.startUnixMillis() <= unixMillis && unixMillis < silence.endUnixMillis()) {
        return Optional.of(silence.name());
      }
    }
    return Optional.empty();
  }

  /** The names of the current and future silences that match any of some alerts. */
  Stream<String> muting(Stream<Labels> alerts, long unixMillis) {
    return alerts
        .flatMap(labels -> matching(labels).stream())
        .filter(silence -> unixMillis < silence.endUnixMillis())
        .map(Silence::name)
        .distinct();
  }

  private List<Silence> matching(Labels labels) {
    return all.isEmpty() ? all : matching.getUnchecked(labels);
  }
}
