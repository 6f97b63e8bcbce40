package io.heliograph.archive;

import com.google.common.collect.Comparators;
import java.time.Duration;

/**
 * How an archive is kept. Immutable.
 *
 * @param snapshotInterval from one snapshot to the next; also from one cleaning to the next, but at
 *     most an hour
 * @param restoreWindow how far back snapshots and the shipped log reach
 * @param gracePeriod how long an object stays after nothing needs it any more
 */
public record ArchiveConfig(
    Duration snapshotInterval, Duration restoreWindow, Duration gracePeriod) {

  private static final Duration UPKEEP_INTERVAL_MAX = Duration.ofHours(1);
  private static final Duration PATIENCE_MAX = Duration.ofMinutes(2);
  private static final Duration ROUND_INTERVAL_MAX = Duration.ofSeconds(10);
  private static final Duration LEAST = Duration.ofSeconds(1);

  public ArchiveConfig {
    if (snapshotInterval.compareTo(LEAST) < 0 || gracePeriod.compareTo(LEAST) < 0) {
      throw new IllegalArgumentException(
          "snapshot-interval and grace-period: %d and %d ms (expected: at least 1s each)"
              .formatted(snapshotInterval.toMillis(), gracePeriod.toMillis()));
    }
  }

  /** From one look at the stores to the next. */
  Duration roundInterval() {
    return Comparators.min(snapshotInterval.dividedBy(4), ROUND_INTERVAL_MAX);
  }

  /** From one comparison with the archive's list to the next, and one cleaning. */
  Duration upkeepInterval() {
    return Comparators.min(snapshotInterval, UPKEEP_INTERVAL_MAX);
  }

  /** How long a server leaves an upload to the holder of the lease. */
  Duration patience() {
    return Comparators.min(snapshotInterval.dividedBy(2), PATIENCE_MAX);
  }

  /** How long a hold counts: for a server that is away, and until the next of one that is not. */
  Duration holdTime() {
    return Comparators.max(restoreWindow, upkeepInterval().multipliedBy(3));
  }
}
