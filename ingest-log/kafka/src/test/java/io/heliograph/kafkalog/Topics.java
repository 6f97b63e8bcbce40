package io.heliograph.kafkalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.kafkabrokers.LocalBrokers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;

/** Creates a topic per test, on brokers that a test class shares. */
final class Topics {

  static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final AtomicInteger NUMBER = new AtomicInteger();

  private Topics() {}

  static KafkaLogConfig newTopic(LocalBrokers brokers) {
    return newTopic(brokers, Map.of(), TIMEOUT);
  }

  static KafkaLogConfig newTopic(
      LocalBrokers brokers, Map<String, String> properties, Duration timeout) {
    return new KafkaLogConfig(
        brokers.addresses(),
        "log-" + NUMBER.incrementAndGet(),
        brokers.addresses().size(),
        Duration.ofDays(1),
        true,
        properties,
        timeout,
        ClientFactory.KAFKA);
  }

  /** Appends the test frame of this number, and returns its offset. */
  static long append(IngestLog log, long id) {
    AppendResult result = log.append(TestFrames.frame(id)).join();
    assertThat(result).isInstanceOf(AppendResult.Appended.class);
    return ((AppendResult.Appended) result).position().offset();
  }

  /** The state of consumers that have read a whole log. */
  static Progress atEndOf(IngestLog log) {
    return new Progress(log.endOffset(0), log.endOffset(0));
  }

  static TopicPartition partition(KafkaLogConfig config) {
    return new TopicPartition(config.topic(), 0);
  }

  /** Deletes records as retention would. */
  static void dropBefore(KafkaLogConfig config, long kafkaOffset) throws Exception {
    try (Admin admin = KafkaClients.admin(config)) {
      admin
          .deleteRecords(Map.of(partition(config), RecordsToDelete.beforeOffset(kafkaOffset)))
          .all()
          .get();
    }
  }

  /** Writes a record as another program would. */
  static void write(KafkaLogConfig config, byte[] value) throws Exception {
    try (RenewingProducer producer = RenewingProducer.open(() -> KafkaClients.producer(config))) {
      TopicWriter writer = new TopicWriter(producer, config.topic(), new Faults());
      var _ = writer.awaitWritten(value, TIMEOUT);
    }
  }
}
