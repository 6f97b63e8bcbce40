package io.heliograph.server.storage;

import io.heliograph.analysis.Analyses;
import io.heliograph.base.process.LowPriorityThreads;
import io.heliograph.base.time.ServerClock;
import io.heliograph.logindex.LogIndex;
import io.heliograph.retention.LogRuleFilters;
import io.heliograph.tracestore.TraceStore;
import java.time.Duration;

/**
 * Rewrites the partitions that thinning decisions apply to, and compacts those of spans, one at a
 * time and at the lowest CPU priority.
 */
public final class ThinningThread {

  /** A store prepares its next partition when its consumer has installed the previous one. */
  private static final Duration INTERVAL = Duration.ofMillis(500);

  private ThinningThread() {}

  /** Close the result before the stores. That cancels a rewrite, which the next start repeats. */
  public static BackgroundRounds start(TraceStore traces, LogIndex logs, ServerClock clock) {
    return BackgroundRounds.start(
        "thinning",
        clock,
        INTERVAL,
        isClosing -> {
          LowPriorityThreads.dropForLongWork();
          var _ = traces.thin(Analyses.spanRollups(), isClosing);
          var _ = logs.thin(Analyses.logRollups(), LogRuleFilters::compile, isClosing);
          var _ = traces.compact(isClosing);
        });
  }
}
