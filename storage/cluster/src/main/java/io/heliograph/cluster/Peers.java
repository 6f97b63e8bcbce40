package io.heliograph.cluster;

import io.heliograph.base.upgrade.ClusterVersion;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Discovers the running servers on a log, for a server that has no member list of that log. */
public final class Peers {

  /** Every running server sends a heartbeat within this time. */
  public static final Duration ROUND = Membership.INTERVAL.plusSeconds(1);

  private Peers() {}

  /**
   * Reads new heartbeats for one round, and returns their senders' addresses, ready servers first.
   */
  public static List<String> listen(IngestLog log) {
    List<Heartbeat> beats = new ArrayList<>();
    long deadline = System.nanoTime() + ROUND.toNanos();
    try (LogReader reader = log.openReader(0, log.endOffset(0), Set.of(FrameKind.HEARTBEAT))) {
      for (long remainingNanos = ROUND.toNanos();
          remainingNanos > 0;
          remainingNanos = deadline - System.nanoTime()) {
        if (reader.poll(Duration.ofNanos(remainingNanos)) instanceof LogEntry.Delivered read) {
          Heartbeat.of(read.frame()).ifPresent(beats::add);
        }
      }
    }
    return running(beats.stream()).stream().map(report -> report.identity().address()).toList();
  }

  /** The last report of each running server in a round of heartbeat frames, ready servers first. */
  public static List<ServerReport> of(List<IngestFrame> heartbeats) {
    return running(decode(heartbeats));
  }

  /** The names of the running servers in a round of heartbeat frames that lack a version. */
  public static List<String> below(int version, List<IngestFrame> heartbeats) {
    return last(decode(heartbeats))
        .filter(beat -> beat.details().version() < version)
        .map(beat -> beat.report().identity().name())
        .toList();
  }

  /**
   * The servers that hold back the cluster version, by a round of heartbeat frames. It includes
   * those that are down, which the running ones name. Empty if no server is running.
   */
  public static Optional<List<String>> olderServers(List<IngestFrame> heartbeats) {
    List<Heartbeat> running = last(decode(heartbeats)).toList();
    Stream<String> named = running.stream().flatMap(beat -> beat.details().olderServers().stream());
    List<String> older =
        Stream.concat(below(ClusterVersion.CURRENT, heartbeats).stream(), named)
            .distinct()
            .toList();
    return running.isEmpty() ? Optional.empty() : Optional.of(older);
  }

  private static Stream<Heartbeat> decode(List<IngestFrame> heartbeats) {
    return heartbeats.stream().flatMap(frame -> Heartbeat.of(frame).stream());
  }

  /** The last heartbeat of each server that has not announced its shutdown. */
  private static Stream<Heartbeat> last(Stream<Heartbeat> beats) {
    Map<String, Heartbeat> last = new LinkedHashMap<>();
    beats.forEach(beat -> last.put(beat.report().identity().address(), beat));
    return last.values().stream().filter(beat -> !beat.isLast());
  }

  /** Omits receivers, which have no telemetry. */
  private static List<ServerReport> running(Stream<Heartbeat> beats) {
    return last(beats)
        .filter(beat -> !beat.details().isReceiver())
        .map(Heartbeat::report)
        .sorted(Comparator.comparing(report -> !report.isReady()))
        .toList();
  }
}
