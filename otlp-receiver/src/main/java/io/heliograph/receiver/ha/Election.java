package io.heliograph.receiver.ha;

/**
 * The replica whose samples are stored for all series that it sends.
 *
 * @param from the newest samples of its predecessor
 * @param stored the newest stored samples
 * @param seenMillis the arrival of its latest request, even if that was rejected
 */
public record Election(String replica, ScrapeTimes from, ScrapeTimes stored, long seenMillis) {

  public static final Election NONE = new Election("", ScrapeTimes.NONE, ScrapeTimes.NONE, 0);

  static final long CLOCK_OFFSET_MILLIS_MAX = 60_000;

  /** Adds a server's observations, unless they are of another election. */
  Election plus(Election observed) {
    return replica.equals(observed.replica) && from.equals(observed.from)
        ? new Election(
            replica, from, stored.plus(observed.stored), Math.max(seenMillis, observed.seenMillis))
        : this;
  }

  /** Discards an election from a clock that was ahead, which would otherwise never time out. */
  Election at(long nowMillis) {
    return seenMillis > nowMillis + CLOCK_OFFSET_MILLIS_MAX ? NONE : this;
  }
}
