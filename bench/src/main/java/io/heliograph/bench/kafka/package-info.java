/**
 * Runs Apache Kafka brokers in a separate process, and measures the throughput of one partition and
 * of a server that uses Kafka as its ingest log.
 *
 * <p>Start with {@link io.heliograph.bench.kafka.PartitionBench} and {@link
 * io.heliograph.bench.kafka.KafkaServerBench}.
 */
@NullMarked
package io.heliograph.bench.kafka;

import org.jspecify.annotations.NullMarked;
