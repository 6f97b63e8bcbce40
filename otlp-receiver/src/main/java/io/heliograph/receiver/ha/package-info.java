/**
 * Elects one replica of each high availability (HA) pair of Prometheus servers; see ADR 49.
 *
 * <p>Starting point: {@link io.heliograph.receiver.ha.HaTracker}. It runs on the receiver's
 * workers, and on one thread of the server that publishes its state.
 */
@NullMarked
package io.heliograph.receiver.ha;

import org.jspecify.annotations.NullMarked;
