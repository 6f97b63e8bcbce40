package io.heliograph.server.storage;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.process.LowPriorityThreads;
import io.heliograph.base.time.ServerClock;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Repeats a task on its own thread, at low CPU priority. Thread-safe. */
public final class BackgroundRounds implements AutoCloseable {

  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread;

  private BackgroundRounds(
      String name, ServerClock clock, Duration interval, Consumer<BooleanSupplier> round) {
    Runnable rounds =
        () -> {
          while (clock.awaitNextRound(closing, interval)) {
            round.accept(() -> closing.getCount() == 0);
          }
        };
    thread = new LowPriorityThreads(name + "-").newThread(rounds);
  }

  /**
   * Starts the thread. The first round begins after one interval.
   *
   * @param round gets a test of whether it should stop early
   */
  public static BackgroundRounds start(
      String name, ServerClock clock, Duration interval, Consumer<BooleanSupplier> round) {
    BackgroundRounds started = new BackgroundRounds(name, clock, interval, round);
    started.thread.start();
    return started;
  }

  /** Cancels the current round, and waits for its end. */
  @Override
  public void close() {
    // Do not interrupt the thread: that would close files that other threads read.
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
