package io.heliograph.ingestlog.retry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.DeletionPayload;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogEntry.Gap;
import io.heliograph.ingestlog.LogEntry.GapReason;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RetryFilterTest {

  private final RetryFilter filter = new RetryFilter(FaultFileSystem.create().path("/"));
  private long offset;
  private long unixNanos = 1;

  @AfterEach
  void close() {
    filter.close();
  }

  @Test
  void sameBytes_areRemoved_onlyForTheSameTenantAndSignal() {
    assertThat(apply(request("a"))).containsExactly("a");
    assertThat(apply(request("a"))).isEmpty();
    assertThat(apply(request(Signal.TRACES, "other", "a"))).containsExactly("a");
    assertThat(apply(request(Signal.LOGS, "t", "a"))).containsExactly("a");
    assertThat(filter.duplicates(FrameKind.TRACES)).isOne();
    assertThat(filter.duplicates(FrameKind.LOGS)).isZero();
  }

  @Test
  void joinedRequests_areRemovedIndividually_unlessTheyHaveNoDigest() {
    IngestFrame plain = request("plain").withRequestId(null);

    assertThat(apply(JoinedRequests.join(List.of(request("a"), plain, request("a")))))
        .containsExactly("a", "plain");
    assertThat(apply(JoinedRequests.join(List.of(request("b"), request("a"), plain))))
        .containsExactly("b", "plain");
    assertThat(apply(request("b"))).isEmpty();
  }

  @Test
  void retry_isRemovedForThePeriod_alsoIfItsGenerationBeganEarlier() {
    apply(request("first of its generation"));
    pass(Duration.ofSeconds(149));
    apply(request("a"));

    pass(DigestWindow.PERIOD);
    assertThat(apply(request("a"))).isEmpty();

    pass(Duration.ofSeconds(2));
    filter.checkpointed(0, offset);
    assertThat(filter.encode()).isEmpty();
    assertThat(apply(request("a"))).containsExactly("a");
  }

  @Test
  void digests_ofAClockThatWasAhead_expire() {
    apply(request("a").receivedAt(Duration.ofDays(365).toNanos()));

    pass(Duration.ofSeconds(10));

    assertThat(filter.encode()).isEmpty();
  }

  @Test
  void flood_movesTheDigestsToAFile_andDropsNoDistinctRequest() {
    for (int i = 0; i <= DigestWindow.IN_MEMORY_MAX; i++) {
      IngestFrame request = request(Signal.METRICS, "t", "" + i);
      filter.makeRoom(request, new LogPosition(0, offset));
      var _ = filter.filter(request, new LogPosition(0, offset++));
    }
    assertThat(filter.duplicates(FrameKind.METRICS)).isZero();
    byte[] committed = filter.encode();
    filter.restore(committed);

    assertThat(committed).hasSizeLessThan(100);
    assertThat(apply(request(Signal.METRICS, "t", "0"))).isEmpty();
    assertThat(apply(request(Signal.METRICS, "t", "" + DigestWindow.IN_MEMORY_MAX))).isEmpty();
  }

  @Test
  void replay_fromBeforeTheCommittedState_repeatsTheDecisions() {
    List<IngestFrame> frames = List.of(request("a"), request("b"), request("a"));
    List<List<String>> first = frames.stream().map(this::apply).toList();
    pass(Duration.ofHours(1));

    filter.restore(filter.encode());
    offset = 0;

    assertThat(frames.stream().map(this::apply).toList())
        .isEqualTo(first)
        .containsExactly(List.of("a"), List.of("b"), List.of());
    assertThat(filter.duplicates(FrameKind.TRACES)).isOne();
  }

  @Test
  void retry_ofAFrameThatTheReplayLacks_isApplied() {
    apply(request("a"));
    filter.missing(new Gap(0, 1, 2, GapReason.CORRUPT, "a later frame", 0, 0));
    assertThat(apply(request("a"))).isEmpty();

    filter.missing(new Gap(0, 0, 1, GapReason.CORRUPT, "the first attempt", 0, 0));

    assertThat(apply(request("a"))).containsExactly("a");
  }

  @Test
  void deletion_letsItsTenantSendItsSignalAgain_once() {
    List<IngestFrame> unaffected =
        List.of(request(Signal.TRACES, "other", "a"), request(Signal.LOGS, "t", "a"));
    unaffected.forEach(this::apply);
    apply(request("a"));

    apply(deletion());
    filter.restore(filter.encode());

    assertThat(apply(request("a"))).containsExactly("a");
    assertThat(apply(request("a"))).isEmpty();
    assertThat(unaffected).allMatch(frame -> apply(frame).isEmpty());
  }

  @Test
  void deletion_withoutAKnownSignal_keepsTheDigests() {
    apply(request("a"));

    apply(deletion(new byte[0]));
    apply(deletion(new byte[] {9}));

    assertThat(apply(request("a"))).isEmpty();
  }

  /** Servers of different versions must compute the same digests, and read this state. */
  @Test
  void formats_haveTheirGoldenBytes() {
    IngestFrame joined = JoinedRequests.join(List.of(request("a"), request("a")));
    apply(joined);
    apply(deletion());

    assertThat(HexFormat.of().formatHex(joined.payload(), 0, 24))
        .isEqualTo("fa7f1469435a3c8eae1f533043d0c1010000000100000061");
    assertThat(HexFormat.of().formatHex(filter.encode()))
        .isEqualTo(
            "01"
                + "010002"
                + "01000001"
                + "0101"
                + "01010000000000000001"
                + "69435a3c8eae1f533043d0c1"
                + "01017401"
                + "01010001017401"
                + "00"
                + "0000");
  }

  @Test
  void joinedFrame_withAnyBytes_isPassedOnOrSeparated() {
    SplittableRandom random = Seeds.random("RetryFilterTest");
    IngestFrame joined = JoinedRequests.join(List.of(request("first"), request("second")));
    for (int round = Rounds.of(5_000, 500_000); round > 0; round--) {
      byte[] bytes = Arrays.copyOf(joined.payload(), 1 + random.nextInt(joined.payloadLength()));
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();

      List<IngestFrame> requests =
          JoinedRequests.separate(joined.withPayload(bytes, 0, bytes.length));

      assertThat(bytes.length - requests.stream().mapToInt(IngestFrame::payloadLength).sum())
          .isIn(0, requests.size() * JoinedRequests.HEADER_BYTES);
    }
  }

  private List<String> apply(IngestFrame frame) {
    IngestFrame fresh = filter.filter(frame, new LogPosition(0, offset++));
    return fresh == null
        ? List.of()
        : JoinedRequests.separate(fresh).stream()
            .map(one -> new String(one.payload(), one.payloadOffset(), one.payloadLength(), UTF_8))
            .toList();
  }

  private void pass(Duration time) {
    unixNanos += time.toNanos();
    apply(TimeFrames.frame(Instant.EPOCH.plusNanos(unixNanos)));
  }

  /** Its selection is empty, which no store can decode. */
  private IngestFrame deletion() {
    return deletion(DeletionPayload.begin(Signal.TRACES).toByteArray());
  }

  private IngestFrame deletion(byte[] payload) {
    return new IngestFrame(FrameKind.DELETION, "t", unixNanos, 1, payload, 0, payload.length, null);
  }

  private IngestFrame request(String payload) {
    return request(Signal.TRACES, "t", payload);
  }

  private IngestFrame request(Signal signal, String tenant, String payload) {
    byte[] bytes = payload.getBytes(UTF_8);
    return RequestDigests.stamp(
        new IngestFrame(
            signal, tenant, unixNanos, IngestFrame.OTLP_PROTOBUF, bytes, 0, bytes.length),
        0);
  }

  @Test
  void removedRequests_areRemembered_untilTheStoreHasCheckpointedTheirFrame() {
    LogPosition position = new LogPosition(0, 0);
    apply(JoinedRequests.join(List.of(request("a"), request("a"))));
    assertThat(filter.hasRemoved(position, 0)).isFalse();

    filter.checkpointed(0, 0);
    filter.checkpointed(1, 1);
    assertThat(filter.hasRemoved(position, 1)).isTrue();

    filter.checkpointed(0, 1);
    assertThat(filter.hasRemoved(position, 1)).isFalse();
  }

  @Test
  void rollback_forgetsTheDecisionsAfterTheCommit() {
    byte[] committed = filter.encode();
    apply(request("a"));
    apply(request("a"));

    filter.restore(committed);
    offset = 1;

    assertThat(apply(request("a"))).containsExactly("a");
    assertThat(apply(request("a"))).isEmpty();
  }

  @Test
  void parts_ofARequest_areRemovedOnlyIfTheSameRequestIsCutAlike() {
    IngestFrame whole = request("ab");
    IngestFrame first = RequestDigests.stampPart(whole.withPayload(whole.payload(), 0, 1));
    IngestFrame other = request("ac");

    assertThat(apply(first)).containsExactly("a");
    assertThat(apply(first)).isEmpty();
    assertThat(apply(RequestDigests.stampPart(whole.withPayload(whole.payload(), 1, 1))))
        .containsExactly("b");
    assertThat(apply(RequestDigests.stampPart(other.withPayload(other.payload(), 0, 1))))
        .containsExactly("a");
    assertThat(RequestDigests.stampPart(whole.withRequestId(null)).requestId()).isNull();
  }

  @Test
  void requests_withoutDigests_areJoinedWithoutHeaders() {
    IngestFrame plain = request("a").withRequestId(null);

    assertThat(apply(JoinedRequests.join(List.of(plain, plain)))).containsExactly("aa");
  }
}
