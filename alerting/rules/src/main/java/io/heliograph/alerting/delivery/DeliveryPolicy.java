package io.heliograph.alerting.delivery;

import java.time.Duration;

/**
 * Timeout, retry and queue settings for delivering messages.
 *
 * @param timeout the timeout of one request
 * @param firstPause the backoff before the first retry; it doubles for each of the next three
 * @param attempts the maximum number of requests per message
 * @param queueLength the maximum number of queued messages per receiver
 */
public record DeliveryPolicy(Duration timeout, Duration firstPause, int attempts, int queueLength) {

  /** Retries for a day, and delivers within 8 s of a receiver's recovery. */
  public static final DeliveryPolicy DEFAULT =
      new DeliveryPolicy(Duration.ofSeconds(10), Duration.ofSeconds(1), 11_000, 10_000);

  private static final int DOUBLINGS_MAX = 3;

  public DeliveryPolicy {
    if (!timeout.isPositive() || firstPause.isNegative() || attempts < 1 || queueLength < 1) {
      throw new IllegalArgumentException(
          "invalid delivery settings: timeout=%s first_backoff=%s attempts=%d queue_length=%d (expected: > 0)"
              .formatted(timeout, firstPause, attempts, queueLength));
    }
  }

  /** The backoff after the given number of consecutive failures, which must be at least one. */
  Duration pause(int failures) {
    return firstPause.multipliedBy(1L << Math.min(failures - 1, DOUBLINGS_MAX));
  }
}
