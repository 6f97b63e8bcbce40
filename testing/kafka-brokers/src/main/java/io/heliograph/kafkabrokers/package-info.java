/**
 * Apache Kafka's own brokers, run on this machine for tests and trials. No program that is shipped
 * has this module.
 *
 * <p>Start reading at {@link io.heliograph.kafkabrokers.LocalBrokers}.
 */
@NullMarked
package io.heliograph.kafkabrokers;

import org.jspecify.annotations.NullMarked;
