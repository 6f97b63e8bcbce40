package io.heliograph.kafkalog;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.LogEntry.Delivered;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.TestFrames;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;

class KafkaIngestLogTest extends FakeKafkaTestBase {

  @Test
  void log_reportsItsTopic() {
    try (KafkaIngestLog log = open()) {
      FakeKafka.eventually(() -> log.topicState().isPresent());

      assertThat(log.topicState().orElseThrow().replicas())
          .containsExactly(
              new TopicState.Replica(1, "one:9092", "zone-a", true, true),
              new TopicState.Replica(2, "two:9092", "", false, true),
              new TopicState.Replica(3, "", "", false, false));
      assertThat(log.incarnation().getMostSignificantBits())
          .isEqualTo(topic().id.getMostSignificantBits());
      assertThat(log.config()).isEqualTo(config);
      assertThat(log.minInSyncReplicas()).isEqualTo(2);
      assertThat(log.hasAllHistory()).isTrue();
    }
  }

  @Test
  void clients_waitForAllReplicas_andNeverSkipToAnotherOffset() {
    open().close();

    assertThat(kafka.producers.getFirst())
        .containsEntry("acks", "all")
        .containsEntry("enable.idempotence", "true")
        .containsEntry("bootstrap.servers", "memory");
    assertThat(kafka.consumers.getFirst()).containsEntry("auto.offset.reset", "none");
  }

  @Test
  void acknowledgedOffset_isAboveTheFramesOfOtherServers() throws InterruptedException {
    try (KafkaIngestLog first = open("first", new Progress(5, 5));
        KafkaIngestLog second = open()) {
      long offset = Topics.append(first, 1);

      assertThat(second.acknowledgedOffset(0, FakeKafka.TIMEOUT)).hasValue(offset + 2);
      assertThat(LogContents.read(second, BASE).ids()).containsExactly(Map.entry(offset, 1L));
    }
  }

  @Test
  void writeError_rejectsFrames_andIsReported_untilAWriteSucceeds() throws InterruptedException {
    try (KafkaIngestLog log = open()) {
      kafka.writeError = new NotEnoughReplicasException("too few replicas");

      assertThat(log.append(TestFrames.frame(0)).join()).isEqualTo(TopicWriter.FAILING);
      assertThat(log.rejection()).contains(TopicWriter.FAILING);
      assertThat(log.acknowledgedOffset(0, FakeKafka.TIMEOUT)).isEmpty();
      assertThat(log.statistics().isFailing()).isTrue();
      assertThat(log.failure())
          .contains(
              new Blocker(
                  "topic log at memory: cannot be written: too few replicas", Remedy.CHECK_KAFKA));

      kafka.writeError = null;
      assertThat(log.acknowledgedOffset(0, FakeKafka.TIMEOUT)).isPresent();
      assertThat(log.failure()).isEmpty();
      assertThat(log.rejection()).isEmpty();
      assertThat(LogContents.read(log, 0).ids()).isEmpty();
    }
  }

  @Test
  void kafka_thatDoesNotRespond_acknowledgesNothing() throws InterruptedException {
    CompletableFuture<AppendResult> result;
    try (KafkaIngestLog log = open()) {
      kafka.pause();
      result = log.append(TestFrames.frame(0));

      assertThat(log.acknowledgedOffset(0, Duration.ofMillis(1))).isEmpty();
      assertThat(result).isNotDone();
    }
    assertThat(result).isCompletedWithValue(TopicWriter.CLOSED);
  }

  @Test
  void readError_isReported() {
    try (KafkaIngestLog log = open()) {
      kafka.change(() -> kafka.readError = new KafkaException("no route"));

      assertThat(awaitFailure(log)).contains("cannot be read: no route");
    }
  }

  /** The new leader has written more than it lost, so only the epoch reveals the loss. */
  @Test
  void uncleanElection_stopsAllReadsAndWrites() throws InterruptedException {
    try (KafkaIngestLog log = open();
        LogReader reader = log.openReader(0, log.endOffset(0))) {
      long lost = Topics.append(log, 1);
      assertThat(reader.poll(FakeKafka.TIMEOUT)).isInstanceOf(Delivered.class);

      kafka.change(() -> {
        topic().electLeader(lost);
        topic().write(RecordLayout.mark(numbering(0)));
        topic().write(RecordLayout.mark(numbering(0)));
      });

      assertThat(awaitFailure(log)).contains("lost acknowledged records up to offset 2,");
      assertThat(log.append(TestFrames.frame(2)).join()).isEqualTo(TopicWriter.FAILING);
      assertThat(log.acknowledgedOffset(0, FakeKafka.TIMEOUT)).isEmpty();
      assertThatThrownBy(() -> reader.poll(Duration.ZERO))
          .isInstanceOf(StorageUnavailableException.class);
      assertThat(topic().values()).hasSize(4);
    }
  }

  @Test
  void uncleanElection_rightAfterTheStart_isFound() {
    try (KafkaIngestLog log = open()) {
      kafka.change(() -> {
        topic().electLeader(1);
        topic().write(RecordLayout.mark(numbering(0)));
      });

      assertThat(awaitFailure(log)).contains("lost acknowledged records up to offset 1,");
    }
  }

  @Test
  void topic_thatBecomesShorter_isReported() {
    try (KafkaIngestLog log = open()) {
      FakeKafka.eventually(() -> log.topicState().isPresent());
      kafka.create(config.topic());

      assertThat(awaitFailure(log)).contains("lost acknowledged records up to offset 1,");
    }
  }

  @Test
  void topic_withAnotherId_isReportedAsRecreated() {
    kafka.create(config.topic());
    Faults faults = new Faults();
    try (Topic topic = new Topic(config);
        TopicWatch watch = new TopicWatch(topic, new UUID(1, 2), 0, faults)) {
      watch.start();
      FakeKafka.eventually(() -> faults.broken() != null);

      faults.markBroken(Faults.lostRecords(1));
      assertThat(requireNonNull(faults.broken()).message())
          .startsWith("the topic was deleted and recreated");
      assertThat(watch.state()).isEmpty();
    }
  }

  /** Otherwise a restart would take the new epoch of a checkpointed record for a loss. */
  @Test
  void epoch_ofANewLeader_isDurableBeforeItsFirstFrameIsDelivered() {
    try (KafkaIngestLog log = open();
        LogReader reader = log.openReader(0, log.endOffset(0))) {
      topic().electLeader(log.endOffset(0));
      long offset = Topics.append(log, 1);
      assertThat(reader.poll(FakeKafka.TIMEOUT)).isInstanceOf(Delivered.class);

      assertThat(TopicBookmark.read(disk.powerLoss(1).path("/server")))
          .contains(new TopicBookmark(log.incarnation(), numbering(0), offset, 1));

      long operations = disk.operations();
      Topics.append(log, 2);
      assertThat(reader.poll(FakeKafka.TIMEOUT)).isInstanceOf(Delivered.class);
      assertThat(disk.operations()).as("later frames cost no fsync").isEqualTo(operations);
    }
  }

  @Test
  void corruptBookmark_isReported() {
    open().close();
    KafkaIngestLog.verify(disk.path("/server"));

    disk.flipBit(disk.path("/server"), 200);

    assertThatThrownBy(() -> KafkaIngestLog.verify(disk.path("/server")))
        .isInstanceOf(CorruptFileException.class);
    assertThatThrownBy(this::open).isInstanceOf(CorruptFileException.class);
  }

  @Test
  void open_thatFails_namesTheCauseAndTheRemedy() {
    kafka.adminError = new TopicAuthorizationException("denied");
    assertThatThrownBy(this::open)
        .isInstanceOf(TopicException.class)
        .hasMessageContaining("cannot be opened: denied; grant the ACLs");

    kafka.adminError = new KafkaException("Class example.Login could not be found");
    assertThatThrownBy(this::open).hasMessageContaining("HELIOGRAPH_EXTRA_JARS");

    kafka.adminError = null;
    kafka.writeError = new RecordTooLargeException("too large");
    assertThatThrownBy(this::open).hasMessage("topic log at memory: cannot be opened: too large");
  }
}
