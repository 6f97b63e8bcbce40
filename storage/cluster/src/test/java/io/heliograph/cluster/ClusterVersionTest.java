package io.heliograph.cluster;

import static io.heliograph.base.upgrade.ClusterVersion.CURRENT;
import static io.heliograph.base.upgrade.ClusterVersion.PREVIOUS;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.testkit.VirtualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An upgraded server on a log that has the previous cluster version. */
@Timeout(60)
class ClusterVersionTest {

  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final Path directory;
  private final IngestLog log;
  private TestServer server;

  ClusterVersionTest(@TempDir Path directory) {
    this.directory = directory;
    log =
        FileIngestLog.open(
            FileIngestLogConfig.DEFAULT,
            directory.resolve("log"),
            0,
            new SplittableRandom(1),
            System::nanoTime);
    server = new TestServer("own", log, directory, clock);
  }

  @AfterEach
  void close() {
    server.close();
    log.close();
  }

  @Test
  void server_holdsTheVersionBack_untilItKnowsTheOthers() throws Exception {
    assertThat(server.membership.olderServers()).containsExactly("own");

    beat();

    assertThat(server.membership.olderServers()).isEmpty();
    assertThat(server.membership.isUpgraded()).isFalse();
  }

  @Test
  void olderServer_holdsTheVersionBack_untilItIsUpgraded() throws Exception {
    append(heartbeat("a", PREVIOUS, false));
    append(heartbeat("b", CURRENT, false));
    beat();
    assertThat(server.membership.olderServers()).containsExactly("a");

    append(heartbeat("a", CURRENT, false));

    assertThat(server.membership.olderServers()).isEmpty();
  }

  @Test
  void olderServer_thatIsDown_holdsTheVersionBackForAWhile_alsoAfterARestart() throws Exception {
    append(heartbeat("killed", PREVIOUS, false));
    append(heartbeat("stopped", PREVIOUS, true));
    restart();
    clock.advance(Member.UPGRADE_WAIT.minusSeconds(1));
    beat();
    assertThat(server.membership.olderServers()).containsExactly("killed", "stopped");

    clock.advance(Duration.ofSeconds(1));

    assertThat(server.membership.olderServers()).isEmpty();
  }

  @Test
  void runningServer_holdsTheVersionBack_whateverItsClockSays() throws Exception {
    IngestFrame late = heartbeat("a", PREVIOUS, false);
    clock.advance(Duration.ofHours(1));
    append(late);
    beat();

    assertThat(server.membership.olderServers()).containsExactly("a");
  }

  @Test
  void version_risesWithItsFrame_andNeverFalls() throws Exception {
    assertThat(beat().formatVersion()).isEqualTo(PREVIOUS);

    append(server.membership.versionFrame());
    append(heartbeat("late", PREVIOUS, false));
    assertThat(server.membership.isUpgraded()).isTrue();
    restart();

    assertThat(server.membership.isUpgraded()).isTrue();
    assertThat(beat().formatVersion()).isEqualTo(CURRENT);
    assertThat(server.membership.olderServers()).isEmpty();
  }

  @Test
  void heartbeats_tellAnotherShard_whichServersHoldTheVersionBack() throws Exception {
    IngestFrame stopped = heartbeat("down", PREVIOUS, true);
    append(stopped);
    beat();
    List<IngestFrame> round = List.of(stopped, beat(), heartbeat("a", PREVIOUS, false));

    assertThat(Peers.olderServers(round)).contains(List.of("a", "down"));
    assertThat(Peers.olderServers(List.of(heartbeat("a", CURRENT, false)))).contains(List.of());
    assertThat(Peers.olderServers(List.of(stopped, server.membership.versionFrame()))).isEmpty();
  }

  private IngestFrame heartbeat(String name, int version, boolean isLast) {
    ServerReport.Identity identity = new ServerReport.Identity(name, name, "1", 2);
    ServerReport report = new ServerReport(identity, Duration.ZERO, "", List.of());
    return new Heartbeat(Heartbeat.LeaseRequest.NONE, 0, isLast, report)
        .with(
            new ServerDetails(
                false, Map.of(), Optional.empty(), Map.of(), false, version, List.of()))
        .toFrame(PREVIOUS, clock.instant());
  }

  private void append(IngestFrame frame) throws InterruptedException {
    log.append(frame).join();
    server.listen();
  }

  /** Makes the server send a heartbeat, and returns it. */
  private IngestFrame beat() throws Exception {
    try (LogReader reader = log.openReader(0, log.endOffset(0), Set.of(FrameKind.HEARTBEAT))) {
      server.membership.beat();
      server.listen();
      return ((LogEntry.Delivered) reader.poll(TestServer.TIMEOUT)).frame();
    }
  }

  private void restart() {
    server.close();
    server = new TestServer("own", log, directory, clock);
  }
}
