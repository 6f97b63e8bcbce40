package io.heliograph.bench.load;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Schedules the requests of all senders to meet the rate limit. Thread-safe. */
final class SendPace {

  private final double nanosPerItem;
  private final long startNanos;
  private final long endNanos;
  private final boolean hasDuration;
  private final AtomicLong itemsDue = new AtomicLong();

  /**
   * @param startNanos the start time, from {@link System#nanoTime}
   */
  SendPace(LoadOptions options, long startNanos) {
    this.nanosPerItem = options.itemsPerSecond() == 0 ? 0 : 1e9 / options.itemsPerSecond();
    this.startNanos = startNanos;
    this.hasDuration = !options.duration().isZero();
    this.endNanos = startNanos + options.duration().toNanos();
  }

  /** Returns whether a sender repeats its requests after the last one. */
  boolean repeats() {
    return hasDuration;
  }

  boolean isOver() {
    return hasDuration && System.nanoTime() - endNanos >= 0;
  }

  /** Waits until a request with this many items is due, and returns its scheduled time. */
  long awaitDue(int items) {
    long dueNanos = startNanos + (long) (nanosPerItem * itemsDue.getAndAdd(items));
    long now = System.nanoTime();
    if (nanosPerItem == 0) {
      return now;
    }
    while (now - dueNanos < 0) {
      LockSupport.parkNanos(dueNanos - now);
      now = System.nanoTime();
    }
    return dueNanos;
  }
}
