package io.heliograph.server.storage;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.analysis.Analyses;
import io.heliograph.base.process.LowPriorityThreads;
import io.heliograph.base.time.ServerClock;
import io.heliograph.logindex.LogIndex;
import io.heliograph.retention.LogRuleFilters;
import io.heliograph.tracestore.TraceStore;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/**
 * Rewrites the partitions that thinning decisions apply to, one at a time and at the lowest CPU
 * priority. Thread-safe.
 */
public final class ThinningThread implements AutoCloseable {

  /** A store prepares its next partition when its consumer has installed the previous one. */
  private static final Duration INTERVAL = Duration.ofMillis(500);

  private final TraceStore traces;
  private final LogIndex logs;
  private final ServerClock clock;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread =
      new LowPriorityThreads(Thread.ofPlatform().name("thinning").daemon().factory())
          .newThread(this::run);

  private ThinningThread(TraceStore traces, LogIndex logs, ServerClock clock) {
    this.traces = traces;
    this.logs = logs;
    this.clock = clock;
  }

  /** Starts the thread. Close the result before the stores. */
  public static ThinningThread start(TraceStore traces, LogIndex logs, ServerClock clock) {
    ThinningThread thinning = new ThinningThread(traces, logs, clock);
    thinning.thread.start();
    return thinning;
  }

  private void run() {
    LowPriorityThreads.dropForLongWork();
    while (clock.awaitNextRound(closing, INTERVAL)) {
      var _ = traces.thin(Analyses.spanRollups(), this::isClosing);
      var _ = logs.thin(Analyses.logRollups(), LogRuleFilters::compile, this::isClosing);
    }
  }

  private boolean isClosing() {
    return closing.getCount() == 0;
  }

  /** Cancels the current rewrite, which the next start repeats. */
  @Override
  public void close() {
    // Do not interrupt the thread: that would close files that other threads read.
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
