package io.heliograph.server;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.process.LowPriorityThreads;
import io.heliograph.base.time.ServerClock;
import io.heliograph.query.QueryService;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** Keeps the precomputed results of the query API current, at low priority. Thread-safe. */
final class PrecomputeThread implements AutoCloseable {

  /** An SLO's status lasts two minutes, so a viewer has to evaluate at most a twelfth of them. */
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread;

  private PrecomputeThread(QueryService queries, ServerClock clock) {
    Runnable rounds =
        () -> {
          while (clock.awaitNextRound(closing, INTERVAL)) {
            queries.precompute(() -> closing.getCount() == 0);
          }
        };
    thread = new LowPriorityThreads("precompute-").newThread(rounds);
  }

  /** Starts the thread. Close the result before the query service. */
  static PrecomputeThread start(QueryService queries, ServerClock clock) {
    PrecomputeThread started = new PrecomputeThread(queries, clock);
    started.thread.start();
    return started;
  }

  @Override
  public void close() {
    // Do not interrupt the thread: that would close files that other threads read.
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
