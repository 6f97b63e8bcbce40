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
 * Says which parcel goes to a receiver next, and when. Times are of {@link System#nanoTime}.
 * Confined to one thread at a time.
 */
final class OutboxQueue<P extends Parcel<P>> {

  /*
   * While the receiver answers, parcels go in the order in which they came. When it fails, what
   * waits becomes the backlog, with one parcel a key, which is tried after pauses. A new parcel
   * waits neither for the backlog nor for a pause, only for the time that the receiver has asked
   * for. It takes along the backlog's parcel of its key, so a key is never in both.
   */

  /**
   * @param attempts that have failed
   */
  record Waiting<P>(P parcel, int attempts) {}

  private final Delivery delivery;
  private final Consumer<P> dropped;
  private final Deque<P> fresh = new ArrayDeque<>();

  /** By key, the next one first. */
  private final SequencedMap<String, Waiting<P>> backlog = new LinkedHashMap<>();

  /** How many of the fresh ones have come since the last was taken out. */
  private int arrivals;

  private int failures;
  private long failedAt;
  private Duration retryAfter = Duration.ZERO;

  /**
   * @param dropped is told of what is given up or pushed out
   */
  OutboxQueue(Delivery delivery, Consumer<P> dropped) {
    this.delivery = delivery;
    this.dropped = dropped;
  }

  /** Adds a parcel; when too many wait, one of the backlog or else the oldest is dropped. */
  void add(P parcel) {
    fresh.addLast(withBacklog(parcel));
    arrivals++;
    if (fresh.size() + backlog.size() > delivery.queueLength()) {
      dropped.accept(
          backlog.isEmpty()
              ? fresh.removeFirst()
              : requireNonNull(backlog.pollLastEntry()).getValue().parcel);
    }
  }

  private P withBacklog(P parcel) {
    Waiting<P> earlier = backlog.remove(parcel.key());
    return earlier == null ? parcel : parcel.after(earlier.parcel);
  }

  boolean isEmpty() {
    return fresh.isEmpty() && backlog.isEmpty();
  }

  Stream<P> parcels() {
    return Stream.concat(fresh.stream(), backlog.values().stream().map(Waiting::parcel));
  }

  /** How long it is until the next parcel may go; 0 or less if it may now. */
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

  /** Takes the next parcel out. There has to be one. */
  Waiting<P> next() {
    arrivals = 0;
    return fresh.isEmpty()
        ? requireNonNull(backlog.pollFirstEntry()).getValue()
        : new Waiting<>(fresh.removeFirst(), 0);
  }

  /** Notes what became of the parcel that was taken out last. */
  void onAnswer(Waiting<P> tried, Answer answer, long now) {
    if (answer.isWorthRepeating()) {
      failures = Math.min(failures + 1, delivery.attempts());
      failedAt = now;
      retryAfter = answer.retryAfter();
      if (answer.isTaken()) {
        // Only some recipients failed: the other parcels must not wait for them.
        arrivals = fresh.size();
      }
      putBack(tried);
      return;
    }
    failures = 0;
    if (!answer.isTaken()) {
      dropped.accept(tried.parcel);
    }
  }

  private void putBack(Waiting<P> tried) {
    Waiting<P> failed = new Waiting<>(tried.parcel, tried.attempts + 1);
    if (failed.attempts >= delivery.attempts()) {
      dropped.accept(failed.parcel);
    } else if (tried.attempts == 0) {
      backlog.putFirst(failed.parcel.key(), failed);
    } else {
      // It may be this parcel that the receiver fails on: the others get their turn.
      backlog.putLast(failed.parcel.key(), failed);
    }
    for (int left = fresh.size(); left > 0; left--) {
      P parcel = withBacklog(fresh.removeFirst());
      if (left > arrivals) {
        backlog.putFirst(parcel.key(), new Waiting<>(parcel, 0));
      } else {
        fresh.addLast(parcel);
      }
    }
  }
}
