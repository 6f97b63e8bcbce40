package io.heliograph.cluster;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.function.LongSupplier;

/**
 * How far a server's stores are behind, measured with its own heartbeats: no other clock has a part
 * in it, and it grows as well while the log can't be reached. Thread-safe.
 */
final class Lag {

  private record Sent(long offset, long nanos) {}

  private final LongSupplier nanoTime;

  /** The sent heartbeats that some store has not passed. Guarded by itself, as are the next two. */
  private final ArrayDeque<Sent> ahead = new ArrayDeque<>();

  /** When the newest heartbeat was sent that all stores have passed; at first, the start. */
  private long passedNanos;

  private boolean hasPassedAny;

  Lag(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.passedNanos = nanoTime.getAsLong();
  }

  /** Notes a heartbeat that is in the log. */
  void sent(long offset, long sentNanos) {
    synchronized (ahead) {
      ahead.addLast(new Sent(offset, sentNanos));
    }
  }

  /**
   * The time since the first heartbeat was due that the stores lack.
   *
   * @param appliedOffset the least of all stores
   */
  Duration at(long appliedOffset) {
    synchronized (ahead) {
      while (!ahead.isEmpty() && ahead.getFirst().offset() < appliedOffset) {
        passedNanos = ahead.removeFirst().nanos();
        hasPassedAny = true;
      }
      long due = hasPassedAny ? passedNanos + Membership.INTERVAL.toNanos() : passedNanos;
      return Duration.ofNanos(Math.max(0, nanoTime.getAsLong() - due));
    }
  }
}
