package io.heliograph.query.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class WorkerPoolTest {

  @Test
  void runsATaskAfterTheOperatingSystemRejectedThreads() throws Exception {
    var attempts = new AtomicInteger();
    var backoffs = new AtomicInteger();
    ThreadFactory rejectingTwice =
        work -> {
          if (attempts.incrementAndGet() <= 2) {
            throw new OutOfMemoryError("unable to create native thread");
          }
          return Thread.ofPlatform().daemon().unstarted(work);
        };
    Queue<Runnable> starts = new ArrayDeque<>();
    var pool = new WorkerPool(1, rejectingTwice, starts::add, backoffs::incrementAndGet);
    var done = new CompletableFuture<Boolean>();

    assertThat(pool.offer(() -> done.complete(true))).isTrue();
    while (!starts.isEmpty()) {
      starts.remove().run();
    }

    assertThat(done.get(30, TimeUnit.SECONDS)).isTrue();
    assertThat(backoffs).hasValue(2);
    pool.close();
  }
}
