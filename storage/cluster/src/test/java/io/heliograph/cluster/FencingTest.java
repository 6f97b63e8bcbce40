package io.heliograph.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.upgrade.ClusterVersion;
import io.heliograph.cluster.Heartbeat.LeaseRequest;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.ForwardingLog;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.testkit.VirtualClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limits of a leader's term, and what stores receive of its frames. */
class FencingTest {

  private static final Set<FrameKind> ALL_KINDS = Set.of(FrameKind.values());

  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final Path roster;
  private final IngestLog log;
  private final TestServer server;

  FencingTest(@TempDir Path directory) {
    roster = directory.resolve("roster");
    log =
        FileIngestLog.open(
            FileIngestLogConfig.DEFAULT,
            directory.resolve("log"),
            0,
            new SplittableRandom(1),
            System::nanoTime);
    server = new TestServer("first", log, directory, clock);
  }

  @AfterEach
  void close() {
    server.close();
    log.close();
  }

  private static Heartbeat beat(String name, LeaseRequest request, long argument) {
    ServerReport.Identity identity = new ServerReport.Identity(name, "h", "1", 2);
    return new Heartbeat(
        request, argument, false, new ServerReport(identity, Duration.ZERO, "", List.of()));
  }

  private static HeartbeatHistory claimed(HeartbeatHistory history, long offset) {
    return history.after(beat("a", LeaseRequest.CLAIM, offset), offset, 0, _ -> true);
  }

  private void apply(HeartbeatConsumer consumer, Heartbeat beat, long offset) {
    consumer.apply(
        beat.toFrame(ClusterVersion.PREVIOUS, clock.instant()), new LogPosition(0, offset));
  }

  @Test
  void term_endsSevenSecondsAfterTheHeartbeat() throws Exception {
    clock.advance(Duration.ofHours(1));
    server.membership.beat();

    clock.advance(Duration.ofSeconds(7).minusNanos(1));
    assertThat(server.membership.isHeldWithAllStores()).isTrue();
    clock.advance(Duration.ofNanos(1));
    assertThat(server.membership.isHeld()).isFalse();
    assertThat(server.membership.isHeldWithAllStores()).isFalse();
  }

  @Test
  void startedServer_claimsTheFreeLease_underItsName() throws Exception {
    try (Membership membership = server.membership) {
      membership.start("started", "http://started", () -> server.details);

      assertThat(server.members.awaitApplied(1, TestServer.TIMEOUT)).isTrue();
      assertThat(server.members.lease().holder()).isEqualTo("started");
      assertThat(membership.members()).extracting(Member::name).containsExactly("started");
    }
  }

  @Test
  void leaderWhoseStoreHasFailed_isReported() throws Exception {
    server.membership.beat();
    server.errors = Map.of("traces", "corrupt");

    assertThat(server.membership.leaderProblem())
        .contains("the stores of the leader first are not current");
  }

  @Test
  void singleServer_alwaysHoldsTheLease_andWritesFramesUnchanged() {
    Lease lease = Lease.ofSingleServer(log);

    assertThat(lease.isHeldWithAllStores()).isTrue();
    assertThat(lease.lastEpoch()).isEqualTo(lease.epoch());
    assertThat(lease.logUnavailableFor()).isZero();
    lease.log().append(TestFrames.frame(1)).join();
    assertThat(LogContents.read(log, 0).ids().values()).containsExactly(1L);
  }

  @Test
  void epoch_endsAtTheOffsetAfterTheNextClaim() {
    HeartbeatHistory history = claimed(claimed(HeartbeatHistory.EMPTY, 10), 20);

    assertThat(history.wasCurrent(11, 20)).isTrue();
    assertThat(history.wasCurrent(11, 21)).isFalse();
    assertThat(history.wasCurrent(21, 1_000)).isTrue();
    // These epochs began before the server's first frame, or in a gap.
    assertThat(history.wasCurrent(5, 10)).isTrue();
    assertThat(history.wasCurrent(5, 11)).isFalse();
    assertThat(history.wasCurrent(15, 20)).isTrue();
    assertThat(history.wasCurrent(15, 21)).isFalse();
  }

  @Test
  void renewal_keepsTheTimeOfTheClaim_andCannotUndoARelease() {
    Heartbeat renewal = beat("a", LeaseRequest.RENEW, 12);
    LeaseState renewed = new LeaseState(12, "a", 100, 11).after(renewal, 20, 200);
    assertThat(renewed).isEqualTo(new LeaseState(12, "a", 100, 20));

    LeaseState released = renewed.after(beat("a", LeaseRequest.RELEASE, 12), 21, 300);
    assertThat(released.after(renewal, 22, 400).isFree()).isTrue();
  }

  @Test
  void epochs_areCheckpointedEveryTenSeconds_andSurviveARestart() {
    clock.advance(Duration.ofHours(1));
    HeartbeatConsumer consumer =
        new HeartbeatConsumer(roster, TestServer.version(roster), log, clock::nanoTime);
    apply(consumer, beat("a", LeaseRequest.CLAIM, 10), 10);
    apply(consumer, beat("b", LeaseRequest.CLAIM, 20), 20);

    clock.advance(Duration.ofSeconds(10).minusNanos(1));
    consumer.tick(0, 21);
    assertThat(consumer.checkpointedOffset(0)).isZero();
    clock.advance(Duration.ofNanos(1));
    consumer.tick(0, 21);

    HeartbeatConsumer restarted =
        new HeartbeatConsumer(roster, TestServer.version(roster), log, clock::nanoTime);
    assertThat(restarted.checkpointedOffset(0)).isEqualTo(21);
    assertThat(restarted.passedOffset(0)).isEqualTo(21);
    assertThat(restarted.history().lease()).isEqualTo(consumer.history().lease());
    assertThat(restarted.history().epochs()).containsExactly(11L, 21L);
    assertThat(restarted.members()).extracting(Member::name).containsExactly("a", "b");
  }

  @Test
  void roster_isWrittenOnClose_andItsCorruptionIsFound() throws Exception {
    server.membership.beat();
    Path file = roster.resolveSibling("second");
    try (MemberList members =
        MemberList.follow(log, file, TestServer.version(file), clock::nanoTime)) {
      assertThat(members.awaitApplied(1, TestServer.TIMEOUT)).isTrue();
    }
    MemberList.verify(file);

    flipLastByte(file);

    assertThatThrownBy(() -> MemberList.verify(file)).isInstanceOf(CorruptFileException.class);
  }

  private static void flipLastByte(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length - 1] ^= 1;
    Files.write(file, bytes);
  }

  @Test
  void leader_leavesRoomInTheFrameForItsEpoch() {
    IngestLog small =
        new ForwardingLog(log) {
          @Override
          public int payloadBytesMax() {
            return 100;
          }
        };
    IngestLog fenced = new LeaderLog(small, Lease.ofSingleServer(small));

    assertThat(fenced.append(TestFrames.frame(1, 91)).join())
        .isInstanceOf(AppendResult.Appended.class);
    assertThatThrownBy(() -> fenced.append(TestFrames.frame(2, 92)).join())
        .hasMessage("frame payload is too large: 92 (expected: at most 91)");
  }

  @Test
  void fencedFrame_withoutAnInnerFrame_isAGap() {
    byte[] epochOnly = new byte[Long.BYTES];
    log.append(TestFrames.frame(1)).join();
    log.append(
            new IngestFrame(
                FrameKind.FENCED,
                "a",
                1,
                IngestFrame.OTLP_PROTOBUF,
                epochOnly,
                0,
                Long.BYTES,
                null))
        .join();

    assertThat(LogContents.read(server.members.fencedLog(), 0).gaps())
        .singleElement()
        .returns(LogEntry.GapReason.CORRUPT, LogEntry.Gap::reason)
        .returns(1L, LogEntry.Gap::fromOffset)
        .returns(2L, LogEntry.Gap::toOffset);
  }

  /** The archive would otherwise store the epoch as a part of the inner frame's payload. */
  @Test
  void compressedPayload_ofAFencedFrame_isNotPassedOn() {
    IngestFrame plain = TestFrames.frame(1);
    CompressedFrames source = new CompressedFrames(new FencedFrame(1, plain).toFrame(), plain);

    try (LogReader reader = new FencedReader(source, ALL_KINDS, server.members)) {
      assertThat(reader.poll(TestServer.TIMEOUT)).isInstanceOf(LogEntry.Delivered.class);
      assertThat(reader.compressedPayload()).isNull();
      assertThat(reader.poll(TestServer.TIMEOUT)).isInstanceOf(LogEntry.Delivered.class);
      assertThat(reader.compressedPayload()).isNotNull();
    }
    assertThat(source.isClosed).isTrue();
  }

  /** Like a reader of Kafka, it has the compressed payload of every frame. */
  private static final class CompressedFrames implements LogReader {

    private final Queue<IngestFrame> frames;
    private long offset;
    boolean isClosed;

    CompressedFrames(IngestFrame... frames) {
      this.frames = new ArrayDeque<>(List.of(frames));
    }

    @Override
    public LogEntry poll(Duration timeout) {
      return new LogEntry.Delivered(new LogPosition(0, offset++), frames.remove());
    }

    @Override
    public ByteBuffer compressedPayload() {
      return ByteBuffer.allocate(1);
    }

    @Override
    public void wakeUp() {}

    @Override
    public long nextOffset() {
      return offset;
    }

    @Override
    public void close() {
      isClosed = true;
    }
  }
}
