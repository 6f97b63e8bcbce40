/**
 * Query latency over HTTP: against the peers on the same data, and with the result cache.
 *
 * <p>Starting points: {@link io.heliograph.bench.race.QueryRace} and {@link
 * io.heliograph.bench.race.DashboardBench}. Confined to one thread.
 */
@NullMarked
package io.heliograph.bench.race;

import org.jspecify.annotations.NullMarked;
