package io.heliograph.kafkalog;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.AppendResult.Appended;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.PayloadCompressor;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.testkit.VirtualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A front server's connection to another shard's topic. The tests run its maintenance. */
class ShardTopicTest extends FakeKafkaTestBase {

  private final VirtualClock clock = new VirtualClock(Instant.EPOCH);
  private final RenewingProducer producer =
      new RenewingProducer(() -> KafkaClients.producer(config), Runnable::run, clock::nanoTime);
  private final PayloadCompressor compressor = new PayloadCompressor();
  private Optional<String> admissionError = Optional.empty();
  private final ShardTopic shard =
      new ShardTopic(config, producer, compressor, (_, _) -> admissionError);

  @AfterEach
  void close() {
    producer.close();
    compressor.close();
  }

  private void maintain() throws InterruptedException {
    try (Admin admin = KafkaClients.admin(config)) {
      shard.maintain(
          requireNonNull(admin.describeTopics(List.of("log")).topicNameValues().get("log")));
    }
  }

  private CompletableFuture<AppendResult> append() {
    CompletableFuture<AppendResult> result = new CompletableFuture<>();
    shard.append(TestFrames.frame(1, 50_000), result::complete);
    return result;
  }

  private void assertRejectsFrames(String failure) {
    assertThat(append()).isCompletedWithValue(TopicWriter.FAILING);
    assertThat(shard.rejection()).contains(TopicWriter.FAILING);
    assertThat(shard.failure().orElseThrow()).startsWith("topic log at memory: ").contains(failure);
  }

  private void assertAcceptsFrames() {
    assertThat(shard.rejection()).isEmpty();
    assertThat(shard.failure()).isEmpty();
    assertThat(shard.admissionFailure()).isEmpty();
    assertThat(append().resultNow()).isInstanceOf(Appended.class);
  }

  @Test
  void frames_waitForTheFirstAttempt_andAreWrittenOnceWithTheTopicsNumbering()
      throws InterruptedException {
    try (KafkaIngestLog log = open("server", new Progress(9, 9))) {
      CompletableFuture<AppendResult> waiting = append();
      assertThat(waiting).isNotDone();
      assertThat(shard.rejection()).isEmpty();
      assertThat(shard.failure()).isEmpty();

      maintain();
      maintain();

      assertThat(waiting).isCompletedWithValue(new Appended(new LogPosition(0, BASE + 3)));
      assertThat(topic().values()).hasSize(4);
      assertThat(topic().values().getLast()).as("compressed").hasSizeLessThan(1_000);
      assertThat(log.acknowledgedOffset(0, FakeKafka.TIMEOUT)).isPresent();
      assertThat(LogContents.read(log, BASE).ids().values()).containsExactly(1L);
      assertThat(shard.origin())
          .contains(
              new TopicOrigin(log.incarnation(), true, Optional.of(Instant.ofEpochMilli(1_000))));
    }
  }

  @Test
  void topic_isRejected_untilAServerOfItsShardHasJoinedIt() throws InterruptedException {
    maintain();
    assertRejectsFrames("unknown topic");
    assertThat(shard.admissionFailure()).isEqualTo(shard.failure());

    kafka.create("log");
    maintain();
    assertRejectsFrames("no server of the shard has joined it");

    open().close();
    topic().dropBefore(1);
    maintain();
    assertAcceptsFrames();
    assertThat(shard.origin().orElseThrow())
        .extracting(TopicOrigin::continuesData, TopicOrigin::start)
        .containsExactly(false, Optional.empty());
  }

  @Test
  void topic_getsNoFrames_whileItIsNotAdmitted() throws InterruptedException {
    open().close();
    admissionError = Optional.of("not the expected topic");
    maintain();
    assertRejectsFrames("not the expected topic");
    assertThat(shard.admissionFailure()).isEqualTo(shard.failure());

    admissionError = Optional.empty();
    maintain();
    assertAcceptsFrames();
  }

  @Test
  void failingOrIdleTopic_isProbedWithAMark() throws InterruptedException {
    open().close();
    maintain();
    kafka.writeError = new NotEnoughReplicasException("too few replicas");
    assertRejectsFrames("too few replicas");
    kafka.writeError = null;
    maintain();
    assertAcceptsFrames();

    int records = topic().values().size();
    clock.advance(Duration.ofSeconds(31));
    maintain();
    assertThat(topic().values()).hasSize(records + 1);
  }

  @Test
  void topic_thatCannotBeDescribed_isUsedAsLongAsWritesSucceed() throws InterruptedException {
    open().close();
    maintain();
    kafka.adminError = new UnknownTopicOrPartitionException("stale metadata");
    maintain();
    assertAcceptsFrames();

    kafka.writeError = new UnknownTopicOrPartitionException("deleted");
    clock.advance(Duration.ofSeconds(1));
    maintain();
    assertThat(shard.rejection()).contains(TopicWriter.FAILING);
  }

  /** Readers skip a record with the old topic's ID, at whatever offset it is written. */
  @Test
  void frame_inFlightWhileTheTopicIsRecreated_isNotAcknowledged() throws InterruptedException {
    open().close();
    maintain();
    kafka.pause();
    CompletableFuture<AppendResult> inFlight = append();
    kafka.create("log");
    maintain();
    assertThat(shard.origin()).isEmpty();
    for (int i = 0; i < 5; i++) {
      topic().write(RecordLayout.mark(numbering(0)));
    }

    kafka.resume();

    assertThat(inFlight).isCompletedWithValue(TopicWriter.FAILING);
    maintain();
    assertAcceptsFrames();
  }

  @Test
  void topic_thatLostRecords_getsNoMoreFrames() throws InterruptedException {
    open().close();
    maintain();
    topic().electLeader(2);
    assertRejectsFrames("lost acknowledged records");

    assertRejectsFrames("lost acknowledged records");
    clock.advance(Duration.ofHours(1));
    maintain();
    assertThat(topic().values()).hasSize(3);
  }

  @Test
  void frame_thatKafkaWouldReject_isABug() {
    IngestFrame frame = TestFrames.frame(1, RecordLayout.PAYLOAD_BYTES_MAX + 1);

    assertThatIllegalArgumentException().isThrownBy(() -> shard.append(frame, _ -> {}));
  }
}
