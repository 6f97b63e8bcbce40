package io.heliograph.query.count;

import java.time.Duration;

/**
 * A per-second rate over a sliding window of about one minute: the current minute's count plus a
 * proportional part of the previous minute's. Not thread-safe.
 */
public final class RecentRate {

  private static final int WINDOW_SECONDS = 60;
  private static final long WINDOW_NANOS = Duration.ofSeconds(WINDOW_SECONDS).toNanos();

  private long beginNanos;
  private long current;
  private long previous;

  /** Times are from {@link System#nanoTime}. */
  public RecentRate(long nowNanos) {
    beginNanos = nowNanos;
  }

  public void add(long amount, long nowNanos) {
    advance(nowNanos);
    current += amount;
  }

  public double perSecond(long nowNanos) {
    advance(nowNanos);
    double elapsedFraction = (double) (nowNanos - beginNanos) / WINDOW_NANOS;
    return (current + previous * (1 - elapsedFraction)) / WINDOW_SECONDS;
  }

  private void advance(long nowNanos) {
    long windows = (nowNanos - beginNanos) / WINDOW_NANOS;
    if (windows > 0) {
      previous = windows == 1 ? current : 0;
      current = 0;
      beginNanos += windows * WINDOW_NANOS;
    }
  }
}
