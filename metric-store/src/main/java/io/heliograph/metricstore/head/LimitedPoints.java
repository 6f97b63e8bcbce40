package io.heliograph.metricstore.head;

import java.util.HashMap;
import java.util.Map;

/**
 * Counts a tenant's points that exceeded a series limit, by metric name, and all its dropped
 * points, by reason. Guarded by its own monitor.
 */
public final class LimitedPoints {

  static final String SERIES_LIMIT = "series_limit";
  static final String TOO_OLD = "too_old";
  static final String TOO_NEW = "too_new";

  /** Limits the number and length of tracked metric names, because exporters control them. */
  private static final int NAMES_MAX = 1_000;

  private static final int NAME_LENGTH_MAX = 255;

  /** The point counts of one metric. */
  public record Count(long overflowed, long rejected) {

    /** The sum of both. */
    public Count plus(Count other) {
      return new Count(overflowed + other.overflowed, rejected + other.rejected);
    }
  }

  private final Map<String, Count> counts = new HashMap<>();

  private final Map<String, Long> dropped =
      new HashMap<>(Map.of(SERIES_LIMIT, 0L, TOO_OLD, 0L, TOO_NEW, 0L));
  private long lastDropUnixNanos;

  synchronized void drop(String reason, long points) {
    dropped.merge(reason, points, Long::sum);
  }

  /** Dropped points by reason, including reasons with none. */
  public synchronized Map<String, Long> dropped() {
    return Map.copyOf(dropped);
  }

  /**
   * Records the receive time of a frame that hit a series limit, and returns the total of points
   * dropped at series limits.
   */
  public synchronized long droppedAtLimit(long receivedUnixNanos) {
    lastDropUnixNanos = receivedUnixNanos;
    return dropped.getOrDefault(SERIES_LIMIT, 0L);
  }

  /** The receive time of the last frame that lost points at a series limit; 0 if there is none. */
  public synchronized long lastDropUnixNanos() {
    return lastDropUnixNanos;
  }

  synchronized void add(String metric, Count points) {
    boolean isNamed =
        metric.length() <= NAME_LENGTH_MAX
            && (counts.containsKey(metric) || counts.size() < NAMES_MAX);
    counts.merge(isNamed ? metric : "", points, Count::plus);
  }

  /** Counts by metric name. Untracked metrics are combined under the empty name. */
  public synchronized Map<String, Count> counts() {
    return Map.copyOf(counts);
  }
}
