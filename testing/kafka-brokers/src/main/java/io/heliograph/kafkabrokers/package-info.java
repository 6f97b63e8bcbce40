/**
 * Runs real Apache Kafka brokers locally, for tests and experiments. This module is not part of any
 * shipped program.
 *
 * <p>Start with {@link io.heliograph.kafkabrokers.LocalBrokers}.
 */
@NullMarked
package io.heliograph.kafkabrokers;

import org.jspecify.annotations.NullMarked;
