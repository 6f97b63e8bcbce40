package io.heliograph.storage.budget;

import static com.google.common.base.Preconditions.checkArgument;

import java.time.Duration;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * A token bucket that may go into debt. It starts full.
 *
 * <p>If at least one token is available, a caller may take any number, and later callers wait until
 * the debt is repaid. The long-term rate therefore holds, and small requests cannot starve a large
 * one, as they could if it had to wait for all its tokens.
 *
 * <p>Several servers can enforce one rate together. Each reports its {@link #takeDemand demand} to
 * the others, and fills its bucket at its {@link #share} of the rate.
 *
 * <p>Thread-safe.
 */
public final class TokenBucket {

  private static final double NANOS_PER_SECOND = 1e9;

  private final Object lock = new Object();
  private final long tokensPerSecond;
  private final double burstSeconds;
  private final LongSupplier nanoClock;

  /** This server's part of {@link #tokensPerSecond}. */
  private double share;

  /** The share that this server would get on demand, which determines capacity and delays. */
  private double fairShare;

  private double capacity;
  private double tokens;
  private long filledNanos;

  private double taken;
  private boolean hasRejected;
  private long demandNanos;

  /**
   * @param burst how long unused tokens accumulate; the capacity is at least one token
   * @param nanoClock a monotonic clock, such as {@link System#nanoTime}
   */
  public TokenBucket(long tokensPerSecond, Duration burst, LongSupplier nanoClock) {
    checkArgument(tokensPerSecond > 0, "invalid rate: %s (expected: positive)", tokensPerSecond);
    this.tokensPerSecond = tokensPerSecond;
    this.burstSeconds = (double) burst.toNanos() / NANOS_PER_SECOND;
    this.nanoClock = nanoClock;
    this.filledNanos = nanoClock.getAsLong();
    this.demandNanos = filledNanos;
    setShare((double) tokensPerSecond, 1);
    this.tokens = capacity;
  }

  /** The configured rate, of all servers together. */
  public long tokensPerSecond() {
    return tokensPerSecond;
  }

  /**
   * Takes {@code count} tokens if at least one is available.
   *
   * @return zero on success, otherwise the time until a token is available
   */
  public Duration tryTake(long count) {
    synchronized (lock) {
      Duration delay = delay();
      if (delay.isZero()) {
        tokens -= (double) count;
        taken += (double) count;
      } else {
        hasRejected = true;
      }
      return delay;
    }
  }

  /** The time until a token is available; zero if one is available now. */
  public Duration delay() {
    synchronized (lock) {
      fill();
      // Tolerates rounding, so that a caller that waited for the returned delay gets a token.
      return tokens >= 1 - 1e-6
          ? Duration.ZERO
          : Duration.ofNanos((long) Math.ceil((1 - tokens) * NANOS_PER_SECOND / fairShare));
    }
  }

  /** Returns tokens that were taken but not used. */
  public void release(long count) {
    synchronized (lock) {
      fill();
      tokens = Math.min(capacity, tokens + (double) count);
      taken -= (double) count;
    }
  }

  /**
   * The tokens per second that callers have taken since the last call. If they were limited, their
   * demand is unknown and counts as the whole rate.
   */
  long takeDemand() {
    synchronized (lock) {
      fill();
      double seconds = (double) Math.max(1, filledNanos - demandNanos) / NANOS_PER_SECOND;
      long demand =
          hasRejected || tokens < 0
              ? tokensPerSecond
              : Math.clamp((long) Math.ceil(taken / seconds), 0, tokensPerSecond);
      taken = 0;
      hasRejected = false;
      demandNanos = filledNanos;
      return demand;
    }
  }

  /**
   * Fills the bucket at this server's max-min fair share of the rate. Small demands are met, larger
   * ones get equal parts of the rest, and any rate that nobody demands is divided equally.
   *
   * @param others the demand of each other server
   */
  void share(long own, long[] others) {
    long[] ascending = Arrays.copyOf(others, others.length + 1);
    ascending[others.length] = own;
    Arrays.sort(ascending);
    double remaining = (double) tokensPerSecond;
    int satisfied = 0;
    while (satisfied < ascending.length
        && (double) ascending[satisfied] <= remaining / (ascending.length - satisfied)) {
      remaining -= (double) ascending[satisfied++];
    }
    synchronized (lock) {
      fill();
      setShare(
          satisfied == ascending.length
              ? (double) own + remaining / ascending.length
              : Math.min((double) own, remaining / (ascending.length - satisfied)),
          ascending.length);
    }
  }

  private void setShare(double rate, int servers) {
    share = rate;
    fairShare = Math.max(rate, (double) tokensPerSecond / servers);
    capacity = Math.max(1, fairShare * burstSeconds);
  }

  /** Whether the bucket is full, and so equivalent to a new one. */
  boolean isFull() {
    synchronized (lock) {
      fill();
      return tokens >= capacity;
    }
  }

  private void fill() {
    long now = nanoClock.getAsLong();
    double added = (double) (now - filledNanos) * share / NANOS_PER_SECOND;
    tokens = Math.min(capacity, tokens + added);
    filledNanos = now;
  }
}
