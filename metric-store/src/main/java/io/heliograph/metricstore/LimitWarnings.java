package io.heliograph.metricstore;

import io.heliograph.metricstore.head.SeriesLimits;
import io.heliograph.storage.Intervals;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a warning when points are dropped at a series limit, at most once per minute per tenant.
 * Guarded by the apply lock.
 */
final class LimitWarnings {

  private static final Logger LOG = LoggerFactory.getLogger(LimitWarnings.class);

  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private final InstantSource clock;
  private final Map<String, Instant> lastWarnings = new HashMap<>();

  LimitWarnings(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * @param points the tenant's total of points dropped at series limits since startup
   */
  void dropped(String tenant, long points, SeriesLimits.Kind limit, int serverLimit) {
    Instant now = clock.instant();
    Instant last = lastWarnings.get(tenant);
    if (last != null && !Intervals.isOver(last, INTERVAL, now)) {
      return;
    }
    lastWarnings.put(tenant, now);
    LOG.atWarn()
        .addKeyValue("tenant", tenant)
        .addKeyValue("dropped_points_total", points)
        .log(
            "series limit reached, points of new series are dropped: find the labels with the most"
                + " values in /prometheus/api/v1/status/tsdb, or raise {}",
            limit.setting()
                + (limit == SeriesLimits.Kind.SERVER
                    ? " (now " + serverLimit + " for all tenants)"
                    : ""));
  }
}
