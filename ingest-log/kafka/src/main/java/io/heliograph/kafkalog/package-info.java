/**
 * The ingest log in one partition of a topic of Apache Kafka, which several servers write and read.
 * {@code docs/format/kafka-log.md} has its records and what is checked.
 *
 * <p>Start reading at {@link io.heliograph.kafkalog.KafkaIngestLog}. Appends are answered on the
 * thread of Kafka's producer. The thread {@code kafka-tail} reads each new record once and deals it
 * to the readers; a reader that is further behind fetches for itself. {@code kafka-watch} asks how
 * the topic is.
 */
@NullMarked
package io.heliograph.kafkalog;

import org.jspecify.annotations.NullMarked;
