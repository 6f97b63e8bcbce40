package io.heliograph.server.warmup;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Makes the warm-up yield to real work, and bounds its duration.
 *
 * <p>Whenever the server is found busy, the next step waits until it has been idle for a second. A
 * server under constant load never is, so after the first minutes a step waits only that second.
 *
 * <p>Confined to the warm-up's thread.
 */
final class Pacer {

  static final Duration IDLE_TIME = Duration.ofSeconds(1);
  static final Duration WAIT_FOR_IDLE_MAX = Duration.ofMinutes(2);
  static final Duration RUN_TIME_MAX = Duration.ofMinutes(20);
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(20);

  /** Waits for a time. */
  interface Timer {
    /** Returns false, without waiting any longer, once the server is stopping. */
    boolean await(Duration time);
  }

  private final BooleanSupplier isBusy;
  private final LongSupplier nanoTime;
  private final Timer timer;
  private final long startNanos;

  Pacer(BooleanSupplier isBusy, LongSupplier nanoTime, Timer timer) {
    this.isBusy = isBusy;
    this.nanoTime = nanoTime;
    this.timer = timer;
    startNanos = nanoTime.getAsLong();
  }

  /**
   * Waits until the next step may run.
   *
   * @throws CancellationException if the server is stopping, or the time is used up
   */
  void awaitNextStep() {
    await(Duration.ZERO);
    if (isBusy.getAsBoolean()) {
      awaitIdle();
    }
  }

  /** Like {@link #awaitNextStep}, as if the server had been found busy. */
  void awaitIdle() {
    Duration lastBusy = elapsed();
    do {
      await(SAMPLE_INTERVAL);
      if (isBusy.getAsBoolean() && elapsed().compareTo(WAIT_FOR_IDLE_MAX) < 0) {
        lastBusy = elapsed();
      }
    } while (elapsed().minus(lastBusy).compareTo(IDLE_TIME) < 0);
  }

  private void await(Duration time) {
    if (!timer.await(time) || elapsed().compareTo(RUN_TIME_MAX) >= 0) {
      throw new CancellationException();
    }
  }

  private Duration elapsed() {
    return Duration.ofNanos(nanoTime.getAsLong() - startNanos);
  }
}
