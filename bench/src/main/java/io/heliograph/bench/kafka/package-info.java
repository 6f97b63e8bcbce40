/**
 * Apache Kafka's brokers in a process of their own, and what one partition of theirs carries.
 *
 * <p>Start reading at {@link io.heliograph.bench.kafka.PartitionBench}.
 */
@NullMarked
package io.heliograph.bench.kafka;

import org.jspecify.annotations.NullMarked;
