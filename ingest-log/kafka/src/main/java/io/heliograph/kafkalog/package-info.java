/**
 * The ingest log in one partition of an Apache Kafka topic, which several servers write and read.
 * {@code docs/format/kafka-log.md} describes its records and checks.
 *
 * <p>Start reading at {@link io.heliograph.kafkalog.KafkaIngestLog}. Append results are reported on
 * the thread of Kafka's producer. The {@code kafka-tail} thread reads each new record once and
 * dispatches it to the readers; a lagging reader fetches records itself. The {@code kafka-watch}
 * thread monitors the topic.
 */
@NullMarked
package io.heliograph.kafkalog;

import org.jspecify.annotations.NullMarked;
