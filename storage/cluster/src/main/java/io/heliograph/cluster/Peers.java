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

/** Discovers the running servers on a log, for a new server that has no data and no roster yet. */
public final class Peers {

  /** Every running server sends a heartbeat within this time. */
  private static final Duration ROUND = Membership.INTERVAL.plusSeconds(1);

  private Peers() {}

  /**
   * Reads new heartbeats for one round, and returns their senders' addresses, ready servers first.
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
