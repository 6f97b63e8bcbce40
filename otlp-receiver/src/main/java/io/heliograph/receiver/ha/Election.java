package io.heliograph.receiver.ha;

/**
 * The replica whose samples are stored. Times are Unix milliseconds.
 *
 * @param fromMillis the time of its predecessor's newest stored sample; 0 if it has no predecessor
 * @param newestMillis the time of the newest stored sample
 * @param seenMillis the arrival of its latest request, even if that was rejected
 */
public record Election(String replica, long fromMillis, long newestMillis, long seenMillis) {

  public static final Election NONE = new Election("", 0, 0, 0);

  private static final long CLOCK_OFFSET_MILLIS_MAX = 60_000;

  /** Adds a server's observations, unless they are of another election. */
  Election plus(Election observed) {
    return replica.equals(observed.replica) && fromMillis == observed.fromMillis
        ? new Election(
            replica,
            fromMillis,
            Math.max(newestMillis, observed.newestMillis),
            Math.max(seenMillis, observed.seenMillis))
        : this;
  }

  /** Discards an election from a clock that was ahead, which would otherwise never time out. */
  Election at(long nowMillis) {
    return seenMillis > nowMillis + CLOCK_OFFSET_MILLIS_MAX ? NONE : this;
  }
}
