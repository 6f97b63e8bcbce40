package io.heliograph.alerting.delivery;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Timeout and retry settings for delivering messages.
 *
 * @param timeout the timeout of one request
 * @param firstPause the backoff before the first retry; it doubles for the next ones
 * @param nanoTime the monotonic clock of backoffs and rate limits
 */
public record DeliveryPolicy(Duration timeout, Duration firstPause, LongSupplier nanoTime) {

  /** Delivers within 8 s of a receiver's recovery, and within 32 s of a corrected secret. */
  public static final DeliveryPolicy DEFAULT =
      new DeliveryPolicy(Duration.ofSeconds(10), Duration.ofSeconds(1), System::nanoTime);

  private static final int DOUBLINGS_MAX = 3;

  /** A rejection usually lasts until a user corrects something. */
  private static final int REJECTED_DOUBLINGS_MAX = 5;

  public DeliveryPolicy {
    if (!timeout.isPositive() || firstPause.isNegative()) {
      throw new IllegalArgumentException(
          "invalid delivery settings: timeout=%s first_backoff=%s (expected: > 0)"
              .formatted(timeout, firstPause));
    }
  }

  /** The backoff after the given number of consecutive failures, which must be at least one. */
  long pauseNanos(int failures, DeliveryResult last) {
    return firstPause.toNanos()
        << Math.min(failures - 1, last.isRetryable() ? DOUBLINGS_MAX : REJECTED_DOUBLINGS_MAX);
  }
}
