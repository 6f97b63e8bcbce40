package io.heliograph.cluster;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.function.LongSupplier;

/**
 * The lag of a server's stores, measured with its own heartbeats. It depends on no other server's
 * clock, and also grows while the log is unreachable. Thread-safe.
 */
final class Lag {

  private record Sent(long offset, long nanos) {}

  private final LongSupplier nanoTime;

  /** The sent heartbeats that some store has not passed. Guarded by itself, as are the next two. */
  private final ArrayDeque<Sent> pending = new ArrayDeque<>();

  /**
   * The send time of the newest heartbeat that all stores have passed; initially the startup time.
   */
  private long passedNanos;

  private boolean hasPassedAny;

  Lag(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.passedNanos = nanoTime.getAsLong();
  }

  /** Records an appended heartbeat. */
  void sent(long offset, long sentNanos) {
    synchronized (pending) {
      pending.addLast(new Sent(offset, sentNanos));
    }
  }

  /**
   * The time since the first heartbeat that the stores have not passed was due.
   *
   * @param appliedOffset the lowest applied offset among the stores
   */
  Duration at(long appliedOffset) {
    synchronized (pending) {
      while (!pending.isEmpty() && pending.getFirst().offset() < appliedOffset) {
        passedNanos = pending.removeFirst().nanos();
        hasPassedAny = true;
      }
      long due = hasPassedAny ? passedNanos + Membership.INTERVAL.toNanos() : passedNanos;
      return Duration.ofNanos(Math.max(0, nanoTime.getAsLong() - due));
    }
  }
}
