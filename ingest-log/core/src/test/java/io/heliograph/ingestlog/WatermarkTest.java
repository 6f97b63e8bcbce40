package io.heliograph.ingestlog;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class WatermarkTest {

  private static final long LONG = Duration.ofSeconds(30).toNanos();

  private final Watermark watermark = new Watermark(5);

  /** Waits for offset 7, and runs the change on another thread once the wait has begun. */
  private boolean awaitDuring(Runnable change, AtomicBoolean isCancelled)
      throws InterruptedException {
    Thread other = Thread.ofPlatform().unstarted(change);
    long start = System.nanoTime();
    boolean isReached =
        watermark.await(
            7,
            LONG,
            () -> {
              boolean wasCancelled = isCancelled.get();
              if (other.getState() == Thread.State.NEW) {
                other.start();
              }
              return wasCancelled;
            });
    assertThat(System.nanoTime() - start).as("before the timeout").isLessThan(LONG);
    other.join();
    return isReached;
  }

  @Test
  void wait_succeedsOnlyAtTheTarget() throws InterruptedException {
    assertThat(watermark.await(5, 0)).isTrue();
    assertThat(watermark.await(6, 1_000)).isFalse();
    assertThat(awaitDuring(() -> watermark.advance(7), new AtomicBoolean())).isTrue();
  }

  @Test
  void wait_failsAtOnce_whenItIsCancelledOrTheWatermarkEnds() throws InterruptedException {
    AtomicBoolean isCancelled = new AtomicBoolean();
    Runnable cancel =
        () -> {
          isCancelled.set(true);
          watermark.wakeWaiters();
        };

    assertThat(awaitDuring(cancel, isCancelled)).isFalse();
    assertThat(awaitDuring(watermark::end, new AtomicBoolean())).isFalse();
  }
}
