package io.heliograph.alerting.delivery;

import java.time.Duration;

/**
 * How hard it is tried to deliver a message.
 *
 * @param timeout of one request
 * @param firstPause before a request is repeated; the next three pauses are each twice as long
 * @param attempts requests until a message is given up
 * @param queueLength messages that wait for one receiver
 */
public record Delivery(Duration timeout, Duration firstPause, int attempts, int queueLength) {

  /** A receiver may be away for a day, and is told within 8 s when it is back. */
  public static final Delivery DEFAULT =
      new Delivery(Duration.ofSeconds(10), Duration.ofSeconds(1), 11_000, 10_000);

  private static final int DOUBLINGS_MAX = 3;

  public Delivery {
    if (!timeout.isPositive() || firstPause.isNegative() || attempts < 1 || queueLength < 1) {
      throw new IllegalArgumentException(
          "delivery: %s, %s, %d, %d (expected: > 0)"
              .formatted(timeout, firstPause, attempts, queueLength));
    }
  }

  /** The pause after so many failures in a row, one at least. */
  Duration pause(int failures) {
    return firstPause.multipliedBy(1L << Math.min(failures - 1, DOUBLINGS_MAX));
  }
}
