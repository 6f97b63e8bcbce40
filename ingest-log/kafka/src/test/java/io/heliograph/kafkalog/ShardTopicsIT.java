package io.heliograph.kafkalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.ShardWriter;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.kafkabrokers.LocalBrokers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A front server's writes to the topics of other shards. */
@Timeout(180)
class ShardTopicsIT {

  private static LocalBrokers brokers;

  @TempDir private Path directory;

  @BeforeAll
  static void startBroker(@TempDir Path data) {
    brokers = LocalBrokers.start(data, 1);
  }

  @AfterAll
  static void stopBroker() {
    brokers.close();
  }

  private KafkaIngestLog join(KafkaLogConfig config, Progress progress) {
    return KafkaIngestLog.open(config, directory.resolve(config.topic()), progress);
  }

  private static CompletableFuture<AppendResult> append(ShardWriter writer, IngestFrame frame) {
    CompletableFuture<AppendResult> result = new CompletableFuture<>();
    writer.append(frame, result::complete);
    return result;
  }

  private static List<Long> ids(KafkaIngestLog log, long fromOffset) throws InterruptedException {
    assertThat(log.acknowledgedOffset(0, Topics.TIMEOUT)).isPresent();
    return List.copyOf(LogContents.read(log, fromOffset).ids().values());
  }

  @Test
  void frames_reach_each_topic_with_its_own_numbering() throws Exception {
    KafkaLogConfig first = Topics.newTopic(brokers);
    KafkaLogConfig second = Topics.newTopic(brokers);
    try (KafkaIngestLog one = join(first, Progress.NONE);
        KafkaIngestLog two = join(second, new Progress(5, 5));
        ShardTopics topics = ShardTopics.open(first, ShardTopics.Admission.ALL)) {
      long start = two.endOffset(0);
      for (int id = 0; id < 9; id++) {
        assertThat(append(topics.writer(first.topic()), TestFrames.frame(id)).join())
            .isInstanceOf(AppendResult.Appended.class);
      }
      // Its Kafka offset is below those of the first topic, which must not look like lost records.
      AppendResult result = append(topics.writer(second.topic()), TestFrames.frame(9)).join();

      assertThat(((AppendResult.Appended) result).position().offset())
          .isGreaterThanOrEqualTo(start);
      assertThat(ids(one, 0)).hasSize(9);
      assertThat(ids(two, start)).containsExactly(9L);
    }
  }

  @Test
  void missing_or_recreated_topic_is_rejected_until_a_server_joins_it() throws Exception {
    KafkaLogConfig config = Topics.newTopic(brokers);
    try (ShardTopics topics = ShardTopics.open(config, ShardTopics.Admission.ALL);
        Admin admin = KafkaClients.admin(config)) {
      ShardWriter writer = topics.writer(config.topic());
      assertThat(append(writer, TestFrames.frame(0)).join()).isEqualTo(TopicWriter.FAILING);
      assertThat(writer.rejection()).isPresent();
      assertThat(topics.failure(config.topic()).orElseThrow()).contains(config.topic());

      join(config, Progress.NONE).close();
      await().atMost(Topics.TIMEOUT).until(() -> writer.rejection().isEmpty());
      for (int id = 0; id < 20; id++) {
        assertThat(append(writer, TestFrames.frame(id)).join())
            .isInstanceOf(AppendResult.Appended.class);
      }
      admin.deleteTopics(List.of(config.topic())).all().get();
      await()
          .atMost(Topics.TIMEOUT)
          .until(() -> !admin.listTopics().names().get().contains(config.topic()));

      try (KafkaIngestLog log = join(config, Progress.NONE)) {
        await()
            .atMost(Topics.TIMEOUT)
            .until(
                () -> append(writer, TestFrames.frame(99)).join() instanceof AppendResult.Appended);
        assertThat(ids(log, 0)).containsOnly(99L);
      }
    }
  }

  @Test
  void backlog_of_one_topic_does_not_block_another() throws Exception {
    KafkaLogConfig slow = Topics.newTopic(brokers);
    KafkaLogConfig other = Topics.newTopic(brokers);
    join(slow, Progress.NONE).close();
    join(other, Progress.NONE).close();
    try (ShardTopics topics = ShardTopics.open(slow, ShardTopics.Admission.ALL)) {
      ShardWriter writer = topics.writer(slow.topic());
      CountDownLatch resume = new CountDownLatch(1);
      assertThat(append(topics.writer(other.topic()), TestFrames.frame(0)).join())
          .isInstanceOf(AppendResult.Appended.class);
      assertThat(append(writer, TestFrames.frame(0)).join())
          .isInstanceOf(AppendResult.Appended.class);
      // Blocks the producer's thread, so that nothing more is acknowledged.
      writer.append(TestFrames.frame(0), _ -> Uninterruptibles.awaitUninterruptibly(resume));
      IngestFrame large = TestFrames.frame(2, 4 << 20);
      try {
        for (long bytes = 0;
            bytes <= TopicWriter.BACKLOG_BYTES_MAX;
            bytes += large.payloadLength()) {
          writer.append(large, _ -> {});
        }

        assertThat(writer.rejection())
            .map(AppendResult.Rejected::reason)
            .contains(AppendResult.Reason.BACKLOG);
        assertThat(topics.writer(other.topic()).rejection()).isEmpty();
      } finally {
        resume.countDown();
      }
      await().atMost(Topics.TIMEOUT).until(() -> writer.rejection().isEmpty());
    }
  }
}
