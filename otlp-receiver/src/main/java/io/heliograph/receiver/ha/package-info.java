/**
 * Drops the duplicate samples of high availability (HA) pairs of Prometheus servers. {@link
 * io.heliograph.receiver.ha.HaPair} has the overview, and ADR 49 the alternatives.
 *
 * <p>Starting point: {@link io.heliograph.receiver.ha.HaTracker}. It runs on the receiver's
 * workers, and on the threads of the server that publish its state.
 */
@NullMarked
package io.heliograph.receiver.ha;

import org.jspecify.annotations.NullMarked;
