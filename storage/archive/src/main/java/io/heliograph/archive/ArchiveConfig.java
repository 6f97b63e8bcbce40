package io.heliograph.archive;

import com.google.common.collect.Comparators;
import java.time.Duration;

/**
 * An archive's settings. Immutable.
 *
 * @param snapshotInterval time between snapshots; also between garbage collections, which run at
 *     least hourly
 * @param restoreWindow how far back snapshots and the shipped log are kept
 * @param gracePeriod how long an object is kept after it is no longer needed
 */
public record ArchiveConfig(
    Duration snapshotInterval, Duration restoreWindow, Duration gracePeriod) {

  private static final Duration MAINTENANCE_INTERVAL_MAX = Duration.ofHours(1);
  private static final Duration TIMEOUT_MAX = Duration.ofMinutes(2);
  private static final Duration ROUND_INTERVAL_MAX = Duration.ofSeconds(10);
  private static final Duration DURATION_MIN = Duration.ofSeconds(1);

  public ArchiveConfig {
    if (snapshotInterval.compareTo(DURATION_MIN) < 0 || gracePeriod.compareTo(DURATION_MIN) < 0) {
      throw new IllegalArgumentException(
          "snapshot-interval and grace-period: %d and %d ms (expected: at least 1s each)"
              .formatted(snapshotInterval.toMillis(), gracePeriod.toMillis()));
    }
  }

  /** Time between two rounds, each of which checks the stores for work. */
  Duration roundInterval() {
    return Comparators.min(snapshotInterval.dividedBy(4), ROUND_INTERVAL_MAX);
  }

  /** Time between two runs that list the archive, reconcile with it and collect garbage. */
  Duration maintenanceInterval() {
    return Comparators.min(snapshotInterval, MAINTENANCE_INTERVAL_MAX);
  }

  /** How long a server waits for the lease holder to make an upload before making it itself. */
  Duration timeout() {
    return Comparators.min(snapshotInterval.dividedBy(2), TIMEOUT_MAX);
  }

  /**
   * How long a hold is valid. Covers a server's downtime, and the time between a running server's
   * holds.
   */
  Duration holdTime() {
    return Comparators.max(restoreWindow, maintenanceInterval().multipliedBy(3));
  }
}
