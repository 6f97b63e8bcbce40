package io.heliograph.kafkalog;

import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * A record and its place.
 *
 * @param offset Kafka's
 * @param leaderEpoch of the leader that took it; -1 if the broker does not say
 * @param sizeBytes memory that it holds, roughly
 */
record Fetched(long offset, int leaderEpoch, int sizeBytes, TopicRecord record) {

  private static final int OVERHEAD_BYTES = 256;

  static Fetched of(ConsumerRecord<byte[], byte[]> fetched, long topicTag) {
    return new Fetched(
        fetched.offset(),
        fetched.leaderEpoch().orElse(-1),
        Math.max(0, fetched.serializedValueSize()) + OVERHEAD_BYTES,
        RecordLayout.read(fetched.value(), topicTag));
  }
}
