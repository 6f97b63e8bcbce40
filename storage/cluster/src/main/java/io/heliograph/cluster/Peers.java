package io.heliograph.cluster;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogReader;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the servers that run on a log, for one that has no data and so no roster yet. */
public final class Peers {

  /** Every server that runs is heard within this time. */
  private static final Duration ROUND = Membership.INTERVAL.plusSeconds(1);

  private Peers() {}

  /**
   * Listens to new heartbeats for a round, and returns where those servers are that were heard, the
   * ready ones first.
   */
  public static List<String> listen(IngestLog log) {
    Map<String, ServerReport> heard = new LinkedHashMap<>();
    long deadline = System.nanoTime() + ROUND.toNanos();
    try (LogReader reader = log.openReader(0, log.endOffset(0), Set.of(FrameKind.HEARTBEAT))) {
      for (long left = ROUND.toNanos(); left > 0; left = deadline - System.nanoTime()) {
        if (reader.poll(Duration.ofNanos(left)) instanceof LogEntry.Delivered read) {
          Heartbeat.of(read.frame())
              .filter(beat -> !beat.isLast())
              .ifPresent(beat -> heard.put(beat.report().identity().address(), beat.report()));
        }
      }
    }
    return heard.values().stream()
        .sorted(Comparator.comparing(report -> !report.isReady()))
        .map(report -> report.identity().address())
        .toList();
  }
}
