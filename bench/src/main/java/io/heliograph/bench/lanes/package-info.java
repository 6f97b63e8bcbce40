/**
 * Measures how fast a backlog of spans is indexed with different numbers of lanes.
 *
 * <p>Start with {@link io.heliograph.bench.lanes.LanesBench}. Confined to one thread.
 */
@NullMarked
package io.heliograph.bench.lanes;

import org.jspecify.annotations.NullMarked;
