package io.heliograph.storage.budget;

import com.google.common.math.LongMath;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A limit stopped a read early. Scans go from newest to oldest, so the part that they finished is
 * described by one time. Immutable.
 *
 * @param coveredFromUnixNanos the result is exact from this time on
 */
public record Truncation(long coveredFromUnixNanos) {

  /** No part of the result is known to be exact. */
  public static final Truncation NOTHING_COVERED = new Truncation(Long.MAX_VALUE);

  /** The truncation of a read that may have missed rows up to and including a time. */
  public static Truncation after(long latestUnreadUnixNanos) {
    return new Truncation(LongMath.saturatedAdd(latestUnreadUnixNanos, 1));
  }

  /** Whether a warning reports a limit, and not corrupt or unavailable data. */
  public static boolean isReason(Warning warning) {
    return warning.kind() == WarningKind.QUERY_LIMIT || warning.kind() == WarningKind.ATTEMPT_ENDED;
  }

  /** Whether a warning reports that a limit has stopped a read, or has made it omit an item. */
  public static boolean isLimit(Warning warning) {
    return isReason(warning) || warning.kind() == WarningKind.ITEM_TOO_LARGE;
  }

  /**
   * The truncation of a result for which only the warnings are known. It covers nothing if a
   * warning reports a limit.
   */
  public static Optional<Truncation> of(Collection<Warning> warnings) {
    return warnings.stream().anyMatch(Truncation::isReason)
        ? Optional.of(NOTHING_COVERED)
        : Optional.empty();
  }

  /** The truncation of a result that needs all parts. It is exact only where all of them are. */
  public static Optional<Truncation> ofAll(Stream<Optional<Truncation>> parts) {
    return parts
        .flatMap(Optional::stream)
        .max(Comparator.comparingLong(Truncation::coveredFromUnixNanos));
  }
}
