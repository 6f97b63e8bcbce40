package io.heliograph.cluster;

import static com.google.common.base.Preconditions.checkState;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.time.ServerClock;
import io.heliograph.base.upgrade.ClusterVersion;
import io.heliograph.cluster.Heartbeat.LeaseRequest;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.testkit.VirtualClock;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One server, which learns of the others from the heartbeats that the test appends. */
@Timeout(60)
class MembershipTest {
  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final Path directory;
  private final IngestLog log;
  private TestServer server;

  MembershipTest(@TempDir Path directory) {
    this.directory = directory;
    log =
        FileIngestLog.open(
            FileIngestLogConfig.DEFAULT,
            directory.resolve("log"),
            0,
            new SplittableRandom(1),
            System::nanoTime);
    clock.advance(Duration.ofHours(1));
    server = new TestServer("own", log, directory, clock);
  }

  @AfterEach
  void close() {
    server.close();
    log.close();
  }

  private static Heartbeat beat(String name, LeaseRequest request, long argument, Duration lag) {
    ServerReport.Identity identity = new ServerReport.Identity(name, "h", "1", 2);
    return new Heartbeat(request, argument, false, new ServerReport(identity, lag, "", List.of()));
  }

  private void hear(Heartbeat beat) throws InterruptedException {
    log.append(beat.toFrame(ClusterVersion.PREVIOUS, clock.instant())).join();
    server.listen();
  }

  private void hear(String name) throws InterruptedException {
    hear(beat(name, LeaseRequest.NONE, 0, Duration.ZERO));
  }

  private void hearClaim(String name) throws InterruptedException {
    hear(beat(name, LeaseRequest.CLAIM, log.endOffset(0), Duration.ZERO));
  }

  private List<String> members() {
    return server.membership.members().stream().map(one -> one.name() + " " + one.state()).toList();
  }

  @Test
  void members_areTheOthersAsLastHeard_andThisServerAsItIsNow() throws Exception {
    server.membership.beat();
    hear("z");
    hear("a");
    assertThat(members()).containsExactly("a READY", "own READY", "z READY");

    server.errors = Map.of("traces", "corrupt");

    assertThat(members()).containsExactly("a READY", "own BEHIND", "z READY");
  }

  @Test
  void server_isSilentTenSecondsAfterItsHeartbeat_andItsClockNoLongerCounts() throws Exception {
    hear("a");

    clock.advance(Duration.ofSeconds(10));
    assertThat(members()).contains("a READY");
    assertThat(server.members.clocksExcept("own")).containsExactly(clock.unixNanos());
    clock.advance(Duration.ofNanos(1));

    assertThat(members()).contains("a SILENT");
    assertThat(server.members.clocksExcept("own")).isEmpty();
  }

  @Test
  void silentServer_isForgottenAfterADay() throws Exception {
    hear("a");

    clock.advance(Duration.ofDays(1));
    hear("b");
    assertThat(members()).contains("a SILENT");
    clock.advance(Duration.ofNanos(1));
    hear("b");

    assertThat(server.membership.others()).extracting(Member::name).containsExactly("b");
  }

  @Test
  void heartbeats_fromBeforeAStart_doNotShowThatAServerRuns() throws Exception {
    hear("a");
    server.close();
    server = new TestServer("new", log, directory, clock);

    hear("b");

    assertThat(members()).containsExactly("a SILENT", "b READY", "new READY");
  }

  @Test
  void restartedLeader_doesNotResumeItsEpoch_butClaimsANewOneAfterTheSilence() throws Exception {
    server.membership.beat();
    server.close();
    server = new TestServer("own", log, directory, clock);

    server.membership.beat();
    assertThat(server.membership.isHeld()).isFalse();
    clock.advance(Candidate.SILENCE);
    server.membership.beat();
    assertThat(server.membership.isHeld()).isFalse();
    server.membership.beat();

    assertThat(server.membership.epoch()).isEqualTo(log.endOffset(0));
  }

  @Test
  void leader_stopsWritingAsSoonAsItReadsAnotherClaim_evenWithinItsTerm() throws Exception {
    server.membership.beat();

    hearClaim("a");

    assertThat(server.membership.isHeldWithAllStores()).isFalse();
    assertThat(server.membership.lastEpoch()).isZero();
    assertThat(server.membership.log().append(TestFrames.frame(1)).join())
        .isInstanceOf(AppendResult.Rejected.class);
  }

  @Test
  void leader_thatHandsOver_stopsBeforeItsReleaseIsInTheLog() throws Exception {
    server.membership.beat();
    hear("a");
    server.errors = Map.of("metrics", "failed");
    log.close();

    server.membership.beat();

    assertThat(server.members.lease().holder()).isEqualTo("own");
    assertThat(server.membership.isHeld()).isFalse();
  }

  @Test
  void failedStoreOfAFollower_isNoProblemOfTheLeader() throws Exception {
    hearClaim("a");
    server.errors = Map.of("traces", "corrupt");

    assertThat(server.membership.leaderProblem()).isEmpty();
  }

  /** The other's report can be 4 s old, so its lag may have grown by that much. */
  @Test
  void laggingServer_yieldsQueries_onlyToAReplicaThatIsOverFourSecondsAhead() throws Exception {
    server.stuckOffset = 0;
    clock.advance(Duration.ofSeconds(32));
    server.membership.beat();

    hear(beat("a", LeaseRequest.NONE, 0, Duration.ofSeconds(28)));
    assertThat(server.membership.yieldsQueries()).isFalse();
    hear(beat("a", LeaseRequest.NONE, 0, Duration.ofMillis(27_999)));

    assertThat(server.membership.yieldsQueries()).isTrue();
  }

  @Test
  void heartbeats_continueEveryTwoSeconds_alsoAfterOneHasFailed() throws Exception {
    BlockingQueue<Duration> pauses = new LinkedBlockingQueue<>();
    ServerClock threeRounds =
        new ServerClock() {
          private int rounds;

          @Override
          public Instant instant() {
            return clock.instant();
          }

          @Override
          public long nanoTime() {
            return clock.nanoTime();
          }

          @Override
          public boolean awaitNextRound(Duration interval) {
            pauses.add(interval);
            return ++rounds < 3;
          }
        };
    AtomicInteger attempts = new AtomicInteger();
    Supplier<ServerDetails> slowAndFailingOnce =
        () -> {
          clock.advance(Duration.ofMillis(500));
          checkState(attempts.incrementAndGet() != 2, "planned failure");
          return server.details;
        };
    Membership.Options options =
        new Membership.Options("1", 0, TestServer.LAG_MAX, threeRounds, clock::nanoTime);

    try (Membership membership = new Membership(server.members, server, options)) {
      membership.start("own", "http://own", slowAndFailingOnce);

      for (int round = 0; round < 3; round++) {
        assertThat(pauses.poll(30, TimeUnit.SECONDS)).isEqualTo(Duration.ofMillis(1_500));
      }
      assertThat(log.endOffset(0)).isEqualTo(2);
    }
  }

  @Test
  void server_thatWasNeverStarted_announcesNoShutdown() {
    Membership.Options options =
        new Membership.Options("1", 0, TestServer.LAG_MAX, clock, clock::nanoTime);

    new Membership(server.members, server, options).close();
    log.append(TestFrames.frame(1)).join();

    assertThat(log.endOffset(0)).isEqualTo(1);
  }

  @Test
  void roster_keepsTheLatestTenThousandEpochs() {
    List<Long> epochs = LongStream.rangeClosed(1, 10_000).boxed().toList();
    HeartbeatHistory full =
        new HeartbeatHistory(new LeaseState(10_000, "a", 0, 9_999), epochs, Map.of());

    HeartbeatHistory next =
        full.after(beat("b", LeaseRequest.CLAIM, 10_000, Duration.ZERO), 10_000, 0, _ -> true);

    assertThat(next.epochs()).hasSize(10_000).startsWith(2L).endsWith(10_001L);
  }

  @Test
  void store_getsOnlyTheLeadersFramesOfItsOwnKinds() throws Exception {
    server.membership.beat();
    server.membership.log().append(TestFrames.frame(1)).join();
    server.membership.log().append(TestFrames.frame(2)).join();

    Set<FrameKind> kinds = Set.of(TestFrames.frame(2).kind());

    assertThat(LogContents.read(server.members.fencedLog(), 0, kinds).ids().values())
        .containsExactly(2L);
  }

  @Test
  void store_thatWaitsForAFrame_canBeWokenUp() {
    try (LogReader reader = server.members.fencedLog().openReader(0, 0, Set.of(FrameKind.LOGS))) {
      reader.wakeUp();

      assertThat(reader.poll(Duration.ofHours(1))).isEqualTo(LogEntry.Nothing.NOTHING);
    }
  }
}
