package io.heliograph.ingestlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.AppendResult.Appended;
import io.heliograph.ingestlog.AppendResult.Reason;
import io.heliograph.ingestlog.AppendResult.Rejected;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The contract of every {@link IngestLog} implementation. */
public abstract class IngestLogContractTest {

  private static final Duration LONG = Duration.ofSeconds(30);

  private IngestLog log;

  /** Opens the log under test; a second call, after the first log was closed, opens it again. */
  protected abstract IngestLog open() throws Exception;

  @BeforeEach
  void openLog() throws Exception {
    log = open();
  }

  @AfterEach
  void closeLog() {
    log.close();
  }

  private LogPosition append(long id) {
    return position(log.append(TestFrames.frame(id)).join());
  }

  private static LogPosition position(AppendResult result) {
    return switch (result) {
      case Appended(LogPosition position, _) -> position;
      case Rejected rejected -> throw new AssertionError("rejected: " + rejected);
    };
  }

  @Test
  void frame_appended_roundTrips() {
    LogPosition position = append(42);
    LogContents contents = LogContents.read(log, 0);
    assertThat(contents.ids()).containsExactly(java.util.Map.entry(position.offset(), 42L));
    assertThat(contents.gaps()).isEmpty();
  }

  @Test
  void frames_appendedSequentially_haveIncreasingOffsets() {
    long before = -1;
    for (int id = 0; id < 50; id++) {
      long offset = append(id).offset();
      assertThat(offset).isGreaterThan(before);
      assertThat(log.endOffset(0)).isGreaterThan(offset);
      before = offset;
    }
    assertThat(new ArrayList<>(LogContents.read(log, 0).ids().values()))
        .isEqualTo(LongStream.range(0, 50).boxed().toList());
  }

  @Test
  void frames_appendedConcurrently_areAllReadOnce() throws InterruptedException {
    int threads = 8;
    int perThread = 200;
    ConcurrentLinkedQueue<CompletableFuture<AppendResult>> results = new ConcurrentLinkedQueue<>();
    List<Thread> clients = new ArrayList<>();
    for (int t = 0; t < threads; t++) {
      int first = t * perThread;
      clients.add(
          Thread.ofVirtual()
              .start(() -> {
                for (int i = 0; i < perThread; i++) {
                  results.add(log.append(TestFrames.frame(first + i)));
                }
              }));
    }
    for (Thread client : clients) {
      client.join();
    }
    Set<LogPosition> positions = new HashSet<>();
    results.forEach(result -> positions.add(position(result.join())));
    assertThat(positions).hasSize(threads * perThread);
    assertThat(new HashSet<>(LogContents.read(log, 0).ids().values())).hasSize(threads * perThread);
  }

  @Test
  void listener_isNotifiedInOrderOfPositions() {
    List<Long> notified = new ArrayList<>();
    for (int id = 0; id < 500; id++) {
      log.append(TestFrames.frame(id), result -> notified.add(position(result).offset()));
    }
    append(500);
    assertThat(notified).hasSize(500).isSorted();
  }

  @Test
  void payload_large_roundTrips() {
    int bytes = Math.min(20 << 20, log.payloadBytesMax());
    LogPosition position = position(log.append(TestFrames.frame(2, bytes)).join());
    append(3);
    assertThat(LogContents.read(log, 0).ids())
        .containsEntry(position.offset(), 2L)
        .containsValue(3L);
  }

  @Test
  void payload_longerThanTheLogsLimit_isABug() {
    int bytesMax = log.payloadBytesMax();
    assertThat(bytesMax).isBetween(64 << 10, IngestFrame.PAYLOAD_BYTES_MAX);
    if (bytesMax < IngestFrame.PAYLOAD_BYTES_MAX) {
      LogPosition position = position(log.append(TestFrames.frame(2, bytesMax)).join());
      assertThat(LogContents.read(log, 0).ids()).containsEntry(position.offset(), 2L);
      assertThatThrownBy(() -> log.append(TestFrames.frame(2, bytesMax + 1)))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void payload_empty_roundTrips() {
    IngestFrame empty = new IngestFrame(Signal.LOGS, "a", 1, 0xFFFF, new byte[0], 0, 0);
    position(log.append(empty).join());
    try (LogReader reader = log.openReader(0, 0)) {
      LogEntry.Delivered read = (LogEntry.Delivered) reader.poll(LONG);
      assertThat(read.frame().payloadLength()).isZero();
      assertThat(read.frame().formatVersion()).isEqualTo(0xFFFF);
    }
  }

  @Test
  void reader_fromAnOffset_beginsThere() {
    append(0);
    long second = append(1).offset();
    append(2);
    assertThat(LogContents.read(log, second).ids().values()).containsExactly(1L, 2L);
  }

  @Test
  void reader_ofOneSignal_skipsTheOthers() {
    for (int id = 0; id < 30; id++) {
      append(id);
    }
    assertThat(LogContents.read(log, 0, Set.of(FrameKind.LOGS)).ids().values())
        .hasSize(10)
        .allMatch(id -> TestFrames.frame(id).kind() == FrameKind.LOGS);
  }

  @Test
  void reader_thatSkippedFrames_reportsItImmediately() {
    append(1);
    append(2);
    try (LogReader reader = log.openReader(0, 0, Set.of(FrameKind.TRACES))) {
      assertThat(reader.poll(LONG)).isInstanceOf(LogEntry.Nothing.class);
      assertThat(reader.nextOffset()).isEqualTo(log.endOffset(0));
    }
  }

  @Test
  void reader_atTheEnd_waitsForTheNextFrame() throws InterruptedException {
    append(0);
    try (LogReader reader = log.openReader(0, log.endOffset(0))) {
      assertThat(reader.poll(Duration.ofMillis(1))).isInstanceOf(LogEntry.Nothing.class);
      Thread client = Thread.ofVirtual().start(() -> append(1));
      assertThat(reader.poll(LONG)).isInstanceOf(LogEntry.Delivered.class);
      client.join();
    }
  }

  @Test
  void reader_interrupted_returnsNothingAndStaysInterrupted() {
    try (LogReader reader = log.openReader(0, log.endOffset(0))) {
      Thread.currentThread().interrupt();
      assertThat(reader.poll(LONG)).isInstanceOf(LogEntry.Nothing.class);
      assertThat(Thread.interrupted()).isTrue();
      append(1);
      assertThat(reader.poll(LONG)).isInstanceOf(LogEntry.Delivered.class);
    }
  }

  @Test
  @Timeout(30)
  void reader_wokenUp_stopsWaiting() throws InterruptedException {
    try (LogReader reader = log.openReader(0, log.endOffset(0))) {
      reader.wakeUp();
      assertThat(reader.poll(Duration.ofDays(1))).isInstanceOf(LogEntry.Nothing.class);
      Thread other = Thread.ofVirtual().start(reader::wakeUp);
      assertThat(reader.poll(Duration.ofDays(1))).isInstanceOf(LogEntry.Nothing.class);
      other.join();
      append(1);
      assertThat(reader.poll(LONG)).isInstanceOf(LogEntry.Delivered.class);
    }
  }

  @Test
  void reader_pastTheEnd_isNotOpened() {
    assertThatThrownBy(() -> log.openReader(0, log.endOffset(0) + 1))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void log_reopened_keepsItsFramesAndContinues() throws Exception {
    UUID incarnation = log.incarnation();
    append(0);
    long last = append(1).offset();
    log.close();

    log = open();

    assertThat(log.incarnation()).isEqualTo(incarnation);
    assertThat(log.endOffset(0)).isGreaterThan(last);
    assertThat(append(2).offset()).isGreaterThan(last);
    LogContents contents = LogContents.read(log, 0);
    assertThat(contents.ids().values()).containsExactly(0L, 1L, 2L);
    assertThat(contents.gaps()).isEmpty();
  }

  @Test
  void log_closed_rejectsAppends() {
    log.close();
    Rejected rejected = (Rejected) log.append(TestFrames.frame(1)).join();
    assertThat(rejected.reason()).isEqualTo(Reason.CLOSED);
    log.close();
  }

  @Test
  void log_closing_completesInFlightAppends() throws Exception {
    List<CompletableFuture<AppendResult>> results = new ArrayList<>();
    for (int id = 0; id < 300; id++) {
      results.add(log.append(TestFrames.frame(id)));
    }
    log.close();
    assertThat(results).allMatch(CompletableFuture::isDone);
    log = open();
    assertThat(LogContents.read(log, 0).ids()).hasSize(300);
  }

  /** The log preserves each frame's kind, tenant and request ID. */
  @Test
  void frames_ofAllKinds_andTheirRequestIds_roundTrip() throws Exception {
    List<Long> ids =
        LongStream.range(0, 4L * FrameKind.values().length)
            .map(i -> TestFrames.ALL_KINDS + i)
            .boxed()
            .toList();
    ids.forEach(this::append);
    assertThat(LogContents.read(log, 0).ids().values()).containsExactlyElementsOf(ids);
    for (FrameKind kind : FrameKind.values()) {
      assertThat(LogContents.read(log, 0, Set.of(kind)).ids().values())
          .hasSize(4)
          .allMatch(id -> TestFrames.frame(id).kind() == kind);
    }
    log.close();
    log = open();
    assertThat(LogContents.read(log, 0).ids().values()).containsExactlyElementsOf(ids);
  }

  /** A reader of one signal also receives the frames that apply to all signals. */
  @Test
  void reader_thatWaits_receivesATimeFrame() throws InterruptedException {
    Set<FrameKind> kinds = Set.of(FrameKind.TRACES, FrameKind.TIME);
    try (LogReader reader = log.openReader(0, log.endOffset(0), kinds)) {
      Thread client = Thread.ofVirtual().start(() -> append(idOf(FrameKind.TIME)));
      assertThat(reader.poll(LONG)).isInstanceOf(LogEntry.Delivered.class);
      client.join();
    }
  }

  private static long idOf(FrameKind kind) {
    return LongStream.iterate(TestFrames.ALL_KINDS, id -> id + 1)
        .filter(id -> TestFrames.frame(id).kind() == kind)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void truncatedFrames_areAGap_thatReportsTheirLastReceivedTime() {
    for (int id = 0; id < 100; id++) {
      append(id);
    }
    log.truncateBefore(0, 90);
    long start = log.startOffset(0);
    if (start > 0) {
      LogContents contents = LogContents.read(log, 0);
      assertThat(contents.gaps()).hasSize(1);
      LogEntry.Gap gap = contents.gaps().getFirst();
      assertThat(gap.reason()).isEqualTo(LogEntry.GapReason.TRUNCATED);
      assertThat(gap.fromOffset()).isZero();
      assertThat(gap.toOffset()).isEqualTo(start);
      assertThat(gap.afterUnixNanos()).isZero();
      assertThat(gap.beforeUnixNanos())
          .isEqualTo(TestFrames.frame(contents.ids().firstEntry().getValue()).receivedUnixNanos());
    }
  }

  @Test
  void truncation_dropsNothingAtOrAfterItsOffset() {
    List<LogPosition> positions = LongStream.range(0, 100).mapToObj(this::append).toList();
    long offset = positions.get(57).offset();
    log.truncateBefore(0, offset);
    assertThat(log.startOffset(0)).isLessThanOrEqualTo(offset);
    assertThat(LogContents.read(log, offset).ids()).hasSize(43);
    assertThat(LogContents.read(log, log.startOffset(0)).gaps()).isEmpty();
  }

  @Test
  void acknowledgedOffset_isAboveAppendedFrames() throws InterruptedException {
    long offset = append(1).offset();
    long acknowledged = log.acknowledgedOffset(0, LONG).orElseThrow();
    assertThat(acknowledged).isGreaterThan(offset).isLessThanOrEqualTo(log.endOffset(0));
  }

  /** Whether the log takes space on this machine. */
  protected boolean isLocal() {
    return true;
  }

  @Test
  void statistics_reportTheSize() {
    append(3);
    LogStatistics statistics = log.statistics();
    assertThat(statistics.bytes() > 0).isEqualTo(isLocal());
    assertThat(statistics.bytes()).isLessThan(statistics.budgetBytes());
    assertThat(statistics.isFailing()).isFalse();
  }

  @Test
  void frames_ofOneRequest_areAcknowledgedOnce_afterTheLast() {
    CompletableFuture<AppendResult> result = new CompletableFuture<>();

    log.appendAll(List.of(TestFrames.frame(0), TestFrames.frame(1)), result::complete);

    long offset = position(result.join()).offset();
    assertThat(LogContents.read(log, 0).ids()).hasSize(2).containsEntry(offset, 1L);
    assertThat(log.rejection()).isEmpty();
  }

  @Test
  void partition_thatDoesNotExist_isABug() {
    assertThat(log.partitions()).isOne();
    assertThat(log.incarnation()).isNotNull();
    assertThatThrownBy(() -> log.startOffset(1)).isInstanceOf(RuntimeException.class);
    assertThatThrownBy(() -> log.endOffset(1)).isInstanceOf(RuntimeException.class);
    assertThatThrownBy(() -> log.openReader(1, 0)).isInstanceOf(RuntimeException.class);
    assertThatThrownBy(() -> log.openReader(0, -1)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void reader_interruptedWhileItWaits_staysInterrupted() throws Exception {
    try (LogReader reader = log.openReader(0, log.endOffset(0))) {
      FutureTask<Boolean> staysInterrupted =
          new FutureTask<>(
              () -> reader.poll(LONG) instanceof LogEntry.Nothing && Thread.interrupted());
      Thread polling = Thread.ofPlatform().start(staysInterrupted);
      while (polling.isAlive() && polling.getState() != Thread.State.TIMED_WAITING) {
        Thread.onSpinWait();
      }

      polling.interrupt();

      assertThat(staysInterrupted.get()).isTrue();
    }
  }
}
