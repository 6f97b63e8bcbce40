/**
 * Query latency over HTTP, against the peers on the same data.
 *
 * <p>Starting points: {@link io.heliograph.bench.race.FleetRace} and {@link
 * io.heliograph.bench.race.KubernetesRace}. Confined to one thread.
 */
@NullMarked
package io.heliograph.bench.race;

import org.jspecify.annotations.NullMarked;
