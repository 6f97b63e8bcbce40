/**
 * Lanes are a store's parallel indexing workers. This package has their identifiers, threads and
 * work queues.
 *
 * <p>Starting points: {@link io.heliograph.storage.engine.lane.Lane} and {@link
 * io.heliograph.storage.engine.lane.LaneWork}. The consumer thread submits work, and each lane runs
 * its own in order.
 */
@NullMarked
package io.heliograph.storage.engine.lane;

import org.jspecify.annotations.NullMarked;
