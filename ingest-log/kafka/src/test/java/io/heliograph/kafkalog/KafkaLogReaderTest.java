package io.heliograph.kafkalog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.upgrade.ClusterVersion;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogEntry.Delivered;
import io.heliograph.ingestlog.LogEntry.Gap;
import io.heliograph.ingestlog.LogEntry.GapReason;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.ingestlog.TimeFrames;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The topic continues another log, so that log offsets differ from Kafka's. */
class KafkaLogReaderTest extends FakeKafkaTestBase {

  private final KafkaIngestLog log = open("server", new Progress(9, 9));
  private final OffsetMapping numbering = numbering(BASE);

  /** Receives its records from the tail thread. A reader that is opened later fetches them. */
  private final LogReader live = log.openReader(0, log.endOffset(0));

  @AfterEach
  void close() {
    live.close();
    log.close();
  }

  /** The next frame or gap. */
  private static LogEntry next(LogReader reader) {
    LogEntry entry = reader.poll(FakeKafka.TIMEOUT);
    while (entry instanceof LogEntry.Nothing) {
      entry = reader.poll(FakeKafka.TIMEOUT);
    }
    return entry;
  }

  private static long nextId(LogReader reader) {
    return TestFrames.idOf(((Delivered) next(reader)).frame());
  }

  private void appendAndDispatch(long... ids) {
    for (long id : ids) {
      Topics.append(log, id);
      assertThat(nextId(live)).isEqualTo(id);
    }
  }

  @Test
  void laggingReader_readsEachFrameOnce_andClosesItsConsumerWhenItHasCaughtUp() {
    appendAndDispatch(0, 1, 2, 3);
    int clients = kafka.openClients();

    try (LogReader reader = log.openReader(0, BASE, Set.of(FrameKind.TRACES))) {
      appendAndDispatch(6);
      assertThat(List.of(nextId(reader), nextId(reader))).containsExactly(0L, 3L);
      assertThat(kafka.openClients()).isEqualTo(clients + 1);
      assertThat(nextId(reader)).isEqualTo(6);
      assertThat(kafka.openClients()).isEqualTo(clients);
    }
    try (LogReader reader = log.openReader(0, BASE, Set.of(FrameKind.DOCUMENT))) {
      assertThat(reader.poll(FakeKafka.TIMEOUT)).isInstanceOf(LogEntry.Nothing.class);
      assertThat(reader.nextOffset()).isEqualTo(log.endOffset(0));
      assertThat(kafka.openClients()).isEqualTo(clients);
    }
  }

  @Test
  void laggingReader_retriesTheSameOffsetAfterAnErrorATimeoutOrAWakeUp() {
    appendAndDispatch(0);
    int clients = kafka.openClients();

    try (LogReader reader = log.openReader(0, BASE + 2)) {
      kafka.pause();
      assertThat(reader.poll(Duration.ZERO)).isInstanceOf(LogEntry.Nothing.class);
      reader.wakeUp();
      assertThat(reader.poll(Duration.ofDays(1))).isInstanceOf(LogEntry.Nothing.class);
      kafka.readError = new KafkaException("no route");
      kafka.resume();
      assertThatThrownBy(() -> next(reader))
          .isInstanceOf(StorageUnavailableException.class)
          .hasRootCauseMessage("no route");
      assertThat(kafka.openClients()).isEqualTo(clients);

      kafka.readError = null;
      assertThat(nextId(reader)).isZero();
    }
  }

  @Test
  void frames_thatRetentionDeletedBeforeAnyoneReadThem_areAGap() {
    kafka.change(() -> {
      for (long id = 0; id < 3; id++) {
        topic().write(RecordLayout.frame(numbering, TestFrames.frame(id), null));
      }
      topic().dropBefore(4);
    });

    String detail =
        "frames "
            + (BASE + 2)
            + " to "
            + (BASE + 3)
            + ", past the retention of topic log at memory";
    assertThat(next(live))
        .isEqualTo(new Gap(0, BASE + 2, BASE + 4, GapReason.TRUNCATED, detail, 0, Long.MAX_VALUE));
    assertThat(nextId(live)).isEqualTo(2);
    assertThat(log.failure()).isEmpty();
  }

  @Test
  void corruptRecords_areGaps_andThoseOfOtherProgramsAreSkipped() {
    byte[] frame = RecordLayout.frame(numbering, TestFrames.frame(1), null);
    topic().write("another program".getBytes(UTF_8));
    topic().write(Arrays.copyOf(frame, frame.length - 1));
    topic().write(RecordLayout.frame(numbering, TestFrames.frame(1), new byte[9]));
    topic().write(frame);

    for (long offset = 3; offset <= 4; offset++) {
      Gap gap = (Gap) next(live);
      assertThat(gap)
          .extracting(Gap::fromOffset, Gap::toOffset, Gap::reason)
          .containsExactly(BASE + offset, BASE + offset + 1, GapReason.CORRUPT);
      assertThat(gap.detail())
          .contains(
              "offset " + offset + " of topic log",
              offset == 3 ? "payload length 100" : "declared length");
    }
    assertThat(nextId(live)).isEqualTo(1);
  }

  @Test
  void record_ofANewerVersion_stopsTheReaderForGood() {
    byte[] newer = RecordLayout.mark(numbering);
    newer[4] = ClusterVersion.CURRENT + 1;
    topic().write(newer);
    Topics.append(log, 1);

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> next(live))
          .isInstanceOf(StorageUnavailableException.class)
          .rootCause()
          .hasMessageContaining("offset 2 was written by a newer");
      assertThat(live.nextOffset()).isEqualTo(BASE + 2);
    }
  }

  @Test
  void compressedPayload_isAvailableForTheArchive() {
    IngestFrame large = TestFrames.frame(1, 50_000);
    assertThat(live.compressedPayload()).isNull();
    log.append(large).join();

    assertThat(nextId(live)).isEqualTo(1);
    ByteBuffer compressed = requireNonNull(live.compressedPayload());
    byte[] bytes = new byte[compressed.remaining()];
    compressed.get(bytes);
    assertThat(Zstd.decompress(bytes, 50_000))
        .isEqualTo(Arrays.copyOfRange(large.payload(), 2, 50_002));
    appendAndDispatch(2);
    assertThat(live.compressedPayload()).isNull();
  }

  @Test
  void declaredLoss_isAGapOverAllEarlierTime() throws InterruptedException {
    try (ShardTopics topics = ShardTopics.open(config, ShardTopics.Admission.ALL)) {
      topics.declareHistoryLost("log", 5_000_000_000L);
      topics.declareDiscarded("log", 7, 5_000_000_000L);
    }
    log.append(TimeFrames.frame(Instant.EPOCH)).join();

    assertThat(next(live))
        .isEqualTo(
            new Gap(
                0,
                BASE + 3,
                BASE + 4,
                GapReason.TRUNCATED,
                "the shard of topic log lost its data from before 1970-01-01T00:00:05Z",
                Gap.ALL_HISTORY,
                5_000_000_000L));
    assertThat(next(live))
        .isEqualTo(
            new Gap(
                0,
                BASE + 5,
                BASE + 6,
                GapReason.TRUNCATED,
                "the discarded shard 7 lost its data from before 1970-01-01T00:00:15Z",
                Gap.ALL_HISTORY,
                15_000_000_000L));
    assertThat(next(live)).isInstanceOf(Delivered.class);
  }
}
