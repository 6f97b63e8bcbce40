package io.heliograph.metricstore;

import io.heliograph.metricstore.head.Omissions;
import java.util.List;
import java.util.Map;

/**
 * Acknowledged items that a tenant's metrics lack. The times are the end times of spans, and the
 * receive times of points.
 *
 * @param reason {@code late_span}, {@code series_limit}, {@code held_sample} or {@code too_new}
 * @param name the service of spans, or the metric of points; empty for all untracked names
 */
public record Omission(
    String reason, String name, long count, long firstUnixNanos, long lastUnixNanos) {

  static List<Omission> of(Map<Omissions.Key, Omissions.Items> omitted) {
    return omitted.entrySet().stream().map(entry -> of(entry.getKey(), entry.getValue())).toList();
  }

  private static Omission of(Omissions.Key key, Omissions.Items items) {
    return new Omission(
        key.reason(), key.name(), items.count(), items.firstUnixNanos(), items.lastUnixNanos());
  }
}
