package io.heliograph.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.upgrade.ClusterVersion;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.testkit.VirtualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A server on a shared log, whose heartbeats and stores the test drives. */
final class TestServer implements LocalStores, AutoCloseable {

  static final Duration TIMEOUT = Duration.ofSeconds(30);
  static final Duration LAG_MAX = Duration.ofSeconds(30);

  final MemberList members;
  final Membership membership;

  private final IngestLog log;

  /** The offset at which its stores stall; the maximum value lets them follow the log. */
  long stuckOffset = Long.MAX_VALUE;

  /** The same for its trace store alone. */
  long tracesStuckOffset = Long.MAX_VALUE;

  Map<String, String> errors = Map.of();
  Map<String, String> replaying = Map.of();

  ServerDetails details = idle(false);

  TestServer(String name, IngestLog log, Path directory, VirtualClock clock) {
    this.log = log;
    this.members =
        MemberList.follow(
            log, directory.resolve(name), version(directory.resolve(name)), clock::nanoTime);
    this.membership =
        new Membership(
            members, this, new Membership.Options("1", 0, LAG_MAX, clock, clock::nanoTime));
    membership.introduce(name, "http://" + name, () -> details);
  }

  /** The version of a server on a topic from before the upgrade. */
  static StoredVersion version(Path roster) {
    return StoredVersion.open(Path.of(roster + "-version"), ClusterVersion.PREVIOUS);
  }

  /** The details of a server of this version without demand, archive or problems. */
  static ServerDetails idle(boolean isReceiver) {
    return new ServerDetails(isReceiver, Map.of(), Optional.empty(), Map.of());
  }

  /** A heartbeat whose details are the given bytes, as another release sends them. */
  static IngestFrame frame(Heartbeat beat, String detailsHex, Instant now) {
    ByteOutput out = new ByteOutput(64);
    beat.encode(out);
    for (byte next : HexFormat.of().parseHex(detailsHex)) {
      out.u8(next);
    }
    return Heartbeat.frame(ClusterVersion.PREVIOUS, out, now);
  }

  /** Reads the other servers' heartbeats. */
  void listen() throws InterruptedException {
    assertThat(members.awaitApplied(log.endOffset(0), TIMEOUT)).isTrue();
  }

  /** The numbers of the test frames that its stores are given. */
  List<Long> given() {
    Set<FrameKind> exports = Set.of(FrameKind.TRACES, FrameKind.LOGS, FrameKind.METRICS);
    return List.copyOf(LogContents.read(members.fencedLog(), 0, exports).ids().values());
  }

  @Override
  public List<ServerReport.Store> progress() {
    return Stream.of("traces", "metrics")
        .map(store -> {
          long applied = Math.min(stuckOffsetOf(store), log.endOffset(0));
          return new ServerReport.Store(store, applied, 0, log.endOffset(0) - applied, 0);
        })
        .toList();
  }

  @Override
  public long appliedOffset() {
    return Math.min(stuckOffsetOf("traces"), log.endOffset(0));
  }

  private long stuckOffsetOf(String store) {
    return store.equals("traces") ? Math.min(stuckOffset, tracesStuckOffset) : stuckOffset;
  }

  @Override
  public Map<String, String> errors() {
    return errors;
  }

  @Override
  public Map<String, String> replaying() {
    return replaying;
  }

  @Override
  public Set<String> alertingStores() {
    return Set.of("metrics");
  }

  @Override
  public boolean awaitApplied(String store, long endOffset, Duration timeout) {
    return endOffset <= stuckOffsetOf(store);
  }

  /** Simulates a kill: other servers are not notified. */
  @Override
  public void close() {
    members.close();
  }
}
