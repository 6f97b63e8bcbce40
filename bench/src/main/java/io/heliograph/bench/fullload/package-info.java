/**
 * The load of the capacity plan on one server, while a user investigates: for a quarter of an hour,
 * and with a spike.
 *
 * <p>Starting points: {@link io.heliograph.bench.fullload.FullLoad} and {@link
 * io.heliograph.bench.fullload.Spike}. The load comes from otlpload processes. The queries and the
 * freshness probes have one thread each.
 */
@NullMarked
package io.heliograph.bench.fullload;

import org.jspecify.annotations.NullMarked;
