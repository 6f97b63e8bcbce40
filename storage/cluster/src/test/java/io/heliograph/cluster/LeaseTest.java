package io.heliograph.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.upgrade.ClusterVersion;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.testkit.VirtualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Servers on one log, with a shared simulated clock. */
@Timeout(120)
class LeaseTest {

  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final List<TestServer> servers = new ArrayList<>();

  @TempDir private Path directory;

  private IngestLog log;
  private TestServer first;
  private TestServer second;

  @BeforeEach
  void open() {
    log =
        FileIngestLog.open(
            FileIngestLogConfig.DEFAULT,
            directory.resolve("log"),
            0,
            new SplittableRandom(1),
            System::nanoTime);
    first = start("first");
    second = start("second");
  }

  @AfterEach
  void close() {
    servers.forEach(TestServer::close);
    log.close();
  }

  private TestServer start(String name) {
    servers.add(new TestServer(name, log, directory, clock));
    return servers.getLast();
  }

  /** Advances the clock while these servers send heartbeats and all servers read them. */
  private void rounds(int count, TestServer... beating) throws Exception {
    for (int round = 0; round < count; round++) {
      clock.advance(Membership.INTERVAL);
      for (TestServer server : beating) {
        server.membership.beat();
        listen();
        assertThat(servers.stream().filter(one -> one.membership.isHeld())).hasSizeLessThan(2);
      }
    }
  }

  private void listen() throws InterruptedException {
    for (TestServer server : servers) {
      server.listen();
    }
  }

  private static AppendResult write(TestServer server, long id) {
    return server.membership.log().append(TestFrames.frame(id)).join();
  }

  @Test
  void lease_isTakenByOne_andKeptWhileHeartbeatsArrive() throws Exception {
    rounds(20, first, second);

    assertThat(first.membership.epoch()).isEqualTo(1);
    assertThat(second.members.lease().holder()).isEqualTo("first");
    assertThat(write(first, 1)).isInstanceOf(AppendResult.Appended.class);
    assertThat(write(second, 2))
        .isEqualTo(new AppendResult.Rejected(AppendResult.Reason.NO_LEASE, Membership.INTERVAL));
    assertThat(second.given()).containsExactly(1L);
    assertThat(second.members.members()).extracting(Member::state).containsOnly(Member.State.READY);
  }

  @Test
  void missingLeader_isReported_untilAServerHasTheLease() throws Exception {
    assertThat(second.membership.leaderProblem()).contains("the cluster has no leader");
    rounds(2, first, second);
    assertThat(second.membership.leaderProblem()).isEmpty();

    clock.advance(Candidate.SILENCE);
    assertThat(second.membership.leaderProblem()).contains("the cluster has no leader");

    rounds(10, second);
    assertThat(second.membership.leaderProblem()).isEmpty();
  }

  @Test
  void outageOfTheLog_isMeasured_andTheLastHolderKnowsItsEpoch() throws Exception {
    rounds(2, first, second);
    assertThat(first.membership.logUnavailableFor()).isZero();

    log.close();
    first.membership.beat();
    clock.advance(Duration.ofSeconds(40));
    first.membership.beat();
    assertThat(first.membership.logUnavailableFor()).hasSeconds(40);
    assertThat(
            List.of(
                first.membership.epoch(),
                first.membership.lastEpoch(),
                second.membership.lastEpoch()))
        .containsExactly(0L, 1L, 0L);
  }

  @Test
  void lease_ofAHolderWithoutHeartbeats_goesToAnotherAfterTenSeconds() throws Exception {
    rounds(2, first, second);

    rounds(4, second);
    assertThat(first.membership.isHeld()).isFalse();
    assertThat(second.membership.isHeld()).isFalse();

    rounds(2, second);
    assertThat(second.membership.epoch()).isGreaterThan(1);
    assertThat(second.members.members().getFirst().state()).isEqualTo(Member.State.SILENT);

    rounds(10, first, second);
    assertThat(second.membership.isHeld()).isTrue();
  }

  @Test
  void lease_staysWithItsHolder_whenTheLogWasUnavailableForAll() throws Exception {
    rounds(2, first, second);
    clock.advance(Duration.ofMinutes(1));

    rounds(3, second, first);

    assertThat(first.membership.epoch()).isEqualTo(1);
  }

  @Test
  void lease_ignoresTheWallClock_andHeartbeatsReportIt() throws Exception {
    rounds(2, first, second);
    clock.jump(Duration.ofDays(60));
    rounds(1, first);
    assertThat(first.members.clocksExcept("first")).as("a server that is heard stays").hasSize(1);
    rounds(2, first, second);
    clock.advance(Duration.ofSeconds(1));
    assertThat(first.membership.epoch()).isEqualTo(1);
    assertThat(first.members.clocksExcept("first")).containsExactly(clock.unixNanos());

    rounds(6, first);

    assertThat(first.members.clocksExcept("first")).isEmpty();
  }

  @Test
  void lease_ofAHolderThatStops_isTakenAtOnce() throws Exception {
    rounds(2, first, second);
    first.membership.close();
    log.append(TestFrames.frame(0)).join();
    listen();

    rounds(1, second);

    assertThat(second.membership.isHeld()).isTrue();
    assertThat(second.members.members().getFirst().state()).isEqualTo(Member.State.STOPPED);
  }

  @Test
  void lease_ofAHolderThatIsBehind_goesToOneThatIsNot_butNotIfAllAre() throws Exception {
    rounds(2, first, second);
    first.stuckOffset = log.endOffset(0);
    second.stuckOffset = log.endOffset(0) - 4;

    rounds(25, first, second);
    assertThat(first.membership.report().failure()).contains("s behind the shared log");
    assertThat(first.membership.isHeld()).isTrue();

    second.stuckOffset = Long.MAX_VALUE;
    rounds(3, first, second);
    assertThat(second.membership.isHeld()).isTrue();
    assertThat(second.membership.report().lag()).isZero();
  }

  @Test
  void spike_thatReachesTheLeaderFirst_leavesItTheLease_andAllServeQueries() throws Exception {
    rounds(2, first, second);
    first.tracesStuckOffset = log.endOffset(0);
    rounds(8, first, second);
    second.tracesStuckOffset = log.endOffset(0);

    rounds(11, first, second);
    assertThat(second.membership.report().isReady()).isTrue();
    assertThat(first.membership.lagFailure()).isPresent();
    assertThat(first.membership.yieldsQueries()).isTrue();
    assertThat(first.membership.epoch()).isEqualTo(1);
    assertThat(first.membership.isHeldWithAllStores()).isFalse();

    rounds(100, first, second);
    assertThat(first.membership.epoch()).isEqualTo(1);
    assertThat(first.membership.isHeldWithAllStores()).isTrue();
    assertThat(second.membership.roundedExcessiveLag()).contains(Duration.ofSeconds(210));
    assertThat(servers).noneMatch(server -> server.membership.yieldsQueries());
  }

  @Test
  void replicas_thatPassTheMaximumLagTogether_neverBothYieldQueries() throws Exception {
    rounds(2, first, second);
    first.tracesStuckOffset = log.endOffset(0);
    second.tracesStuckOffset = log.endOffset(0);
    rounds(16, first, second);
    clock.advance(Duration.ofSeconds(1));

    assertThat(first.members.members()).allMatch(Member::isReady);
    assertThat(servers).allMatch(server -> server.membership.lagFailure().isPresent());
    assertThat(servers).noneMatch(server -> server.membership.yieldsQueries());
  }

  @Test
  void server_thatCannotReachTheLog_yieldsQueries() throws Exception {
    rounds(2, first, second);
    clock.advance(Duration.ofSeconds(40));

    assertThat(first.members.members()).noneMatch(Member::isRunning);
    assertThat(first.membership.yieldsQueries()).isTrue();
  }

  @Test
  void successor_ofALeaderKilledInASpike_actsBeforeItsTracesReachTheClaim() throws Exception {
    rounds(2, first, second);
    first.tracesStuckOffset = log.endOffset(0);
    second.tracesStuckOffset = log.endOffset(0);
    rounds(20, first, second);

    rounds(6, second);
    assertThat(second.membership.isHeld()).isTrue();
    assertThat(second.membership.isHeldWithAllStores()).isFalse();
    log.append(new FencedFrame(1, TestFrames.frame(1)).toFrame()).join();
    write(second, 2);
    assertThat(second.given()).containsExactly(2L);

    second.tracesStuckOffset = second.membership.epoch();
    rounds(1, second);
    assertThat(second.membership.isHeldWithAllStores()).isTrue();
  }

  @Test
  void leader_whoseTracesStayBehind_orFail_handsOverToAReadyServer() throws Exception {
    rounds(2, first, second);
    first.tracesStuckOffset = log.endOffset(0);
    rounds(60, first, second);
    assertThat(first.membership.isHeld()).isTrue();
    rounds(3, first, second);
    assertThat(second.membership.isHeld()).isTrue();

    second.errors = Map.of("traces", "failed");
    rounds(3, first, second);
    assertThat(second.membership.isHeld()).as("while no server is ready").isTrue();
    first.tracesStuckOffset = Long.MAX_VALUE;
    rounds(3, first, second);
    assertThat(first.membership.isHeld()).isTrue();
  }

  @Test
  void leader_whoseMetricStoreFails_handsOverToOneThatReplaysTraces() throws Exception {
    rounds(2, first, second);
    second.tracesStuckOffset = 0;
    second.replaying = Map.of("traces", "replaying");
    first.errors = Map.of("metrics", "failed");

    rounds(2, second, first);

    assertThat(second.membership.isHeld()).isTrue();
  }

  @Test
  void freeLease_goesToAReadyServer_beforeOneWhoseTracesLag() throws Exception {
    first.replaying = Map.of("traces", "replaying");
    appendWithoutClaim();

    rounds(1, first, second);

    assertThat(second.membership.isHeld()).isTrue();
  }

  /** Appends a heartbeat of the second server that does not claim the lease. */
  private void appendWithoutClaim() throws Exception {
    Heartbeat beat =
        new Heartbeat(Heartbeat.LeaseRequest.NONE, 0, false, second.membership.report());
    log.append(beat.toFrame(ClusterVersion.PREVIOUS, clock.instant())).join();
    listen();
  }

  @Test
  void holding_beginsWhenTheStoresShowAllEarlierFrames() throws Exception {
    first.stuckOffset = 0;
    rounds(2, first);
    assertThat(first.members.lease().holder()).isEqualTo("first");
    assertThat(first.membership.isHeld()).isFalse();

    first.stuckOffset = Long.MAX_VALUE;
    rounds(1, first);
    assertThat(first.membership.isHeld()).isTrue();
  }

  @Test
  void result_ofAnOldEpoch_reachesNoStore_alsoAfterARestart() throws Exception {
    rounds(1, first, second);
    long old = first.membership.epoch();
    write(first, 1);
    rounds(4, second);
    // Late, but no other server has taken the lease yet.
    log.append(new FencedFrame(old, TestFrames.frame(2)).toFrame()).join();
    rounds(2, second);
    log.append(new FencedFrame(old, TestFrames.frame(3)).toFrame()).join();
    write(second, 4);
    log.append(TestFrames.frame(5)).join();
    listen();
    servers.remove(first);
    first.close();

    for (TestServer server : List.of(second, start("first"), start("new"))) {
      assertThat(server.given()).containsExactly(1L, 2L, 4L, 5L);
    }
  }

  @Test
  void fencedFrame_staysNext_whileEarlierHeartbeatsAreUnread() throws Exception {
    rounds(1, first, second);
    servers.remove(second);
    second.close();
    rounds(1, first);
    long offset = log.endOffset(0);
    IngestFrame frame = TestFrames.frame(1);
    log.append(new FencedFrame(first.membership.epoch(), frame).toFrame()).join();

    try (LogReader reader =
        second.members.fencedLog().openReader(0, offset, Set.of(frame.kind()))) {
      assertThat(reader.poll(Duration.ofMillis(1))).isEqualTo(LogEntry.Nothing.NOTHING);
      assertThat(reader.nextOffset()).isEqualTo(offset);
    }
  }

  @Test
  void receiver_neverHoldsTheLease_andALaggingServerKeepsIt() throws Exception {
    first.details = TestServer.idle(true);
    rounds(5, first, second);
    assertThat(second.membership.isHeld()).isTrue();

    second.stuckOffset = log.endOffset(0);
    rounds(20, first, second);

    assertThat(second.membership.lagFailure()).isPresent();
    assertThat(second.membership.isHeld()).isTrue();
  }

  @Test
  void lagOfOneStore_ignoresTheOthers() throws Exception {
    assertThat(first.membership.lagOf("documents", 0)).isZero();
    first.stuckOffset = 0;
    rounds(30, first);

    assertThat(first.membership.lagOf("documents", 0)).isGreaterThan(TestServer.LAG_MAX);
    assertThat(first.membership.lagOf("documents", log.endOffset(0)))
        .isLessThan(Duration.ofSeconds(3));
    assertThat(first.membership.lagFailure()).isPresent();
  }
}
