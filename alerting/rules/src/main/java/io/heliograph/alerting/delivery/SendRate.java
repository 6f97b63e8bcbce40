package io.heliograph.alerting.delivery;

import java.time.Duration;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A token bucket that keeps the requests to a receiver within its vendor's documented limit.
 *
 * <p>A period can contain a full burst and all of its refills, so their sum must fit the limit. For
 * example, Teams allows 25 messages in 300 s. A burst of 4 and a refill every 15 s make 24.
 *
 * <p>Times are non-negative nanoseconds. Any thread may read it; {@link #take} needs the {@link
 * #lock}.
 */
final class SendRate {

  private final int burst;
  private final long refillNanos;

  /** The time at which the bucket has all its tokens again. */
  private volatile long fullAt;

  /** Held from the check for a token to the end of its request. */
  final Lock lock = new ReentrantLock(true);

  private SendRate(int burst, long refillMillis) {
    this.burst = burst;
    this.refillNanos = Duration.ofMillis(refillMillis).toNanos();
  }

  static SendRate of(Destination destination) {
    return switch (destination) {
      case Destination.Slack _ -> new SendRate(1, 1_000); // 1 per second
      case Destination.Teams _ -> new SendRate(4, 15_000); // 25 per 5 minutes
      case Destination.PagerDuty _ -> new SendRate(10, 550); // 120 per minute
      case Destination.Mail _ -> new SendRate(5, 2_500); // 30 per minute, in Exchange Online
      case Destination.Webhook _, Destination.Alertmanager _ -> new SendRate(1, 0);
    };
  }

  /** The earliest time of the next request. A burst's last token is kept for an urgent one. */
  long allowedAt(boolean isUrgent) {
    return fullAt - (usableTokens(isUrgent) - 1) * refillNanos;
  }

  private int usableTokens(boolean isUrgent) {
    return isUrgent ? burst : Math.max(1, burst - 1);
  }

  /** The number of requests that can start within a period from now. */
  long capacity(boolean isUrgent, long now, Duration period) {
    return refillNanos == 0
        ? Long.MAX_VALUE
        : usableTokens(isUrgent)
            + Math.floorDiv(period.toNanos() - Math.max(0, fullAt - now), refillNanos);
  }

  /** Takes a token at the end of a request, the latest time at which it can have arrived. */
  void take(long now) {
    fullAt = Math.max(fullAt, now) + refillNanos;
  }
}
