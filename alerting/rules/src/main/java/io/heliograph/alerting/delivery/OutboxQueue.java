package io.heliograph.alerting.delivery;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Decides which message is sent to a receiver next, and when. Times come from {@link
 * System#nanoTime}. Confined to one thread at a time.
 */
final class OutboxQueue<P extends PendingNotification<P>> {

  /*
   * While the receiver is healthy, messages are sent in arrival order. After a failure, the queued
   * messages become the backlog, which has one message per key and is retried with backoff. A new
   * message bypasses the backlog and the backoff, and waits only for the receiver's Retry-After. It
   * absorbs the backlog's message with the same key, so a key is never in both.
   */

  /**
   * @param attempts the number of failed attempts
   */
  record Waiting<P>(P pendingNotification, int attempts) {}

  private final DeliveryPolicy delivery;
  private final Consumer<P> dropped;
  private final Deque<P> fresh = new ArrayDeque<>();

  /** The waiting notifications by key, in retry order. */
  private final SequencedMap<String, Waiting<P>> backlog = new LinkedHashMap<>();

  /** The number of fresh messages added since the last dequeue. */
  private int arrivals;

  private int failures;
  private long failedAt;
  private Duration retryAfter = Duration.ZERO;

  /**
   * @param dropped called for each message that fails permanently or is evicted
   */
  OutboxQueue(DeliveryPolicy delivery, Consumer<P> dropped) {
    this.delivery = delivery;
    this.dropped = dropped;
  }

  /** Adds a message. If the queue is full, drops one from the backlog, or else the oldest. */
  void add(P pendingNotification) {
    fresh.addLast(withBacklog(pendingNotification));
    arrivals++;
    if (fresh.size() + backlog.size() > delivery.queueLength()) {
      dropped.accept(
          backlog.isEmpty()
              ? fresh.removeFirst()
              : requireNonNull(backlog.pollLastEntry()).getValue().pendingNotification);
    }
  }

  private P withBacklog(P pendingNotification) {
    Waiting<P> earlier = backlog.remove(pendingNotification.key());
    return earlier == null
        ? pendingNotification
        : pendingNotification.after(earlier.pendingNotification);
  }

  boolean isEmpty() {
    return fresh.isEmpty() && backlog.isEmpty();
  }

  Stream<P> notifications() {
    return Stream.concat(
        fresh.stream(), backlog.values().stream().map(Waiting::pendingNotification));
  }

  /** The delay until the next message may be sent; 0 or less if it may be sent now. */
  long delayNanos(long now) {
    if (isEmpty()) {
      return Long.MAX_VALUE;
    }
    if (failures == 0) {
      return 0;
    }
    long pause = fresh.isEmpty() ? delivery.pause(failures).toNanos() : 0;
    return Math.max(pause, retryAfter.toNanos()) - (now - failedAt);
  }

  /** Dequeues the next message. The queue must not be empty. */
  Waiting<P> next() {
    arrivals = 0;
    return fresh.isEmpty()
        ? requireNonNull(backlog.pollFirstEntry()).getValue()
        : new Waiting<>(fresh.removeFirst(), 0);
  }

  /** Records the outcome of the message that was dequeued last. */
  void onResult(Waiting<P> tried, DeliveryResult result, long now) {
    if (result.isRetryable()) {
      failures = Math.min(failures + 1, delivery.attempts());
      failedAt = now;
      retryAfter = result.retryAfter();
      if (result.isAccepted()) {
        // Only some recipients failed: the other messages must not wait for them.
        arrivals = fresh.size();
      }
      putBack(tried);
      return;
    }
    failures = 0;
    if (!result.isAccepted()) {
      dropped.accept(tried.pendingNotification);
    }
  }

  private void putBack(Waiting<P> tried) {
    Waiting<P> failed = new Waiting<>(tried.pendingNotification, tried.attempts + 1);
    if (failed.attempts >= delivery.attempts()) {
      dropped.accept(failed.pendingNotification);
    } else if (tried.attempts == 0) {
      backlog.putFirst(failed.pendingNotification.key(), failed);
    } else {
      // This message may be the cause of the failure, so try the others first.
      backlog.putLast(failed.pendingNotification.key(), failed);
    }
    for (int remaining = fresh.size(); remaining > 0; remaining--) {
      P pendingNotification = withBacklog(fresh.removeFirst());
      if (remaining > arrivals) {
        backlog.putFirst(pendingNotification.key(), new Waiting<>(pendingNotification, 0));
      } else {
        fresh.addLast(pendingNotification);
      }
    }
  }
}
