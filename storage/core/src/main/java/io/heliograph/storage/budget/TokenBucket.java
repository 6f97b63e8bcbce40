package io.heliograph.storage.budget;

import static com.google.common.base.Preconditions.checkArgument;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A token bucket that may go into debt. It begins full.
 *
 * <p>A caller that finds one token may take any number, and later callers wait until the debt is
 * paid. So the rate holds in the long run, and a large request is never worse off than a small one:
 * if it had to wait for all of its tokens, small ones could keep it out for ever.
 *
 * <p>Thread-safe.
 */
public final class TokenBucket {

  private static final double NANOS_PER_SECOND = 1e9;

  private final Object lock = new Object();
  private final long tokensPerSecond;
  private final double capacity;
  private final LongSupplier nanoClock;
  private double tokens;
  private long filledNanos;

  /**
   * @param burst for how long unused tokens add up; the bucket holds one at least
   * @param nanoClock as {@link System#nanoTime}
   */
  public TokenBucket(long tokensPerSecond, Duration burst, LongSupplier nanoClock) {
    checkArgument(tokensPerSecond > 0, "rate: %s (expected: positive)", tokensPerSecond);
    this.tokensPerSecond = tokensPerSecond;
    this.capacity = Math.max(1, tokensPerSecond * (double) burst.toNanos() / NANOS_PER_SECOND);
    this.nanoClock = nanoClock;
    this.tokens = capacity;
    this.filledNanos = nanoClock.getAsLong();
  }

  public long tokensPerSecond() {
    return tokensPerSecond;
  }

  /**
   * Takes {@code count} tokens if there is one.
   *
   * @return zero if they are taken, else how long it is until they can be
   */
  public Duration tryTake(long count) {
    synchronized (lock) {
      Duration delay = delay();
      if (delay.isZero()) {
        tokens -= (double) count;
      }
      return delay;
    }
  }

  /** How long it is until tokens can be taken; zero if they can now. */
  public Duration delay() {
    synchronized (lock) {
      fill();
      // The tolerance is for rounding: a caller that has waited as long as told finds a token.
      return tokens >= 1 - 1e-6
          ? Duration.ZERO
          : Duration.ofNanos((long) Math.ceil((1 - tokens) * NANOS_PER_SECOND / tokensPerSecond));
    }
  }

  /** Returns tokens that were taken for something that did not happen. */
  public void giveBack(long count) {
    synchronized (lock) {
      fill();
      tokens = Math.min(capacity, tokens + (double) count);
    }
  }

  /** Whether a new bucket would do the same. */
  boolean isFull() {
    synchronized (lock) {
      fill();
      return tokens >= capacity;
    }
  }

  private void fill() {
    long now = nanoClock.getAsLong();
    double added = (double) (now - filledNanos) * tokensPerSecond / NANOS_PER_SECOND;
    tokens = Math.min(capacity, tokens + added);
    filledNanos = now;
  }
}
