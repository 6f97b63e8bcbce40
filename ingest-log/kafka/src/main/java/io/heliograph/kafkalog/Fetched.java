package io.heliograph.kafkalog;

import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * A fetched record and its position.
 *
 * @param offset the Kafka offset
 * @param leaderEpoch the epoch of the leader that wrote the record; -1 if the broker does not
 *     report it
 * @param sizeBytes approximate memory use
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
