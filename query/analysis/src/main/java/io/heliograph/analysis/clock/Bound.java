package io.heliograph.analysis.clock;

import com.google.common.math.LongMath;
import io.heliograph.base.file.HumanUnits;
import java.math.RoundingMode;

/**
 * The limits of a clock offset, both inclusive. Immutable.
 *
 * @param minNanos {@code -OPEN} if there is no lower limit
 * @param maxNanos {@link #OPEN} if there is no upper limit
 */
record Bound(long minNanos, long maxNanos) {

  static final long OPEN = Long.MAX_VALUE;
  static final Bound NONE = new Bound(-OPEN, OPEN);
  static final Bound ZERO = new Bound(0, 0);

  Bound {
    // Both limits must have a negation.
    minNanos = Math.max(-OPEN, minNanos);
    maxNanos = Math.max(-OPEN, maxNanos);
  }

  boolean hasMin() {
    return minNanos != -OPEN;
  }

  boolean hasMax() {
    return maxNanos != OPEN;
  }

  /** Whether no offset is within the limits. */
  boolean isEmpty() {
    return minNanos > maxNanos;
  }

  /**
   * The distance from 0. Limits that cross still prove a disagreement if they are further from 0
   * than from each other, as with a clock that is seconds off and drifts.
   */
  long disagreementNanos() {
    if (!isEmpty()) {
      return Math.max(0, Math.max(minNanos, -maxNanos));
    }
    long nearer = Math.max(maxNanos, -minNanos);
    return nearer > LongMath.saturatedSubtract(minNanos, maxNanos) ? nearer : 0;
  }

  Bound widened(long nanos) {
    return plus(new Bound(-nanos, nanos));
  }

  /** The bound of the sum of two offsets. */
  Bound plus(Bound other) {
    return new Bound(
        hasMin() && other.hasMin() ? LongMath.saturatedAdd(minNanos, other.minNanos) : -OPEN,
        hasMax() && other.hasMax() ? LongMath.saturatedAdd(maxNanos, other.maxNanos) : OPEN);
  }

  /** The narrowest bound that includes both. */
  Bound span(Bound other) {
    return new Bound(Math.min(minNanos, other.minNanos), Math.max(maxNanos, other.maxNanos));
  }

  Bound intersection(Bound other) {
    return new Bound(Math.max(minNanos, other.minNanos), Math.min(maxNanos, other.maxNanos));
  }

  Bound negated() {
    return new Bound(-maxNanos, -minNanos);
  }

  /** Rounded outward, so that the text still contains the offset. Empty without limits. */
  String text() {
    String min = signed(minNanos, RoundingMode.FLOOR);
    String max = signed(maxNanos, RoundingMode.CEILING);
    if (hasMin()) {
      return hasMax() ? min + " to " + max : "at least " + min;
    }
    return hasMax() ? "at most " + max : "";
  }

  private static String signed(long nanos, RoundingMode rounding) {
    return (nanos > 0 ? "+" : "") + HumanUnits.latency(nanos, rounding);
  }
}
