package io.heliograph.base.time;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A server's wall clock, its monotonic clock, and the pauses of its periodic tasks. The defaults
 * use real time. The system simulation overrides them to skip days. Thread-safe.
 */
public interface ServerClock extends InstantSource {

  /** The clock itself if it is a server's clock; otherwise its wall time with the defaults. */
  static ServerClock of(InstantSource clock) {
    return clock instanceof ServerClock server ? server : clock::instant;
  }

  /** Monotonic time, as {@link System#nanoTime}. */
  default long nanoTime() {
    return System.nanoTime();
  }

  /**
   * Waits between two rounds of a periodic task. May return early.
   *
   * @return false if the task must end, because the latch is open or the thread is interrupted
   */
  default boolean awaitNextRound(CountDownLatch closing, Duration interval) {
    try {
      return !closing.await(interval.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** The same for a task that only an interrupt ends. */
  default boolean awaitNextRound(Duration interval) {
    return awaitNextRound(new CountDownLatch(1), interval);
  }

  /** This clock with another wall time. */
  default ServerClock withWallTime(InstantSource wall) {
    return new ServerClock() {
      @Override
      public Instant instant() {
        return wall.instant();
      }

      @Override
      public long nanoTime() {
        return ServerClock.this.nanoTime();
      }

      @Override
      public boolean awaitNextRound(CountDownLatch closing, Duration interval) {
        return ServerClock.this.awaitNextRound(closing, interval);
      }
    };
  }
}
