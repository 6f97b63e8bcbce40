/**
 * Lanes, by which a store indexes on several cores: their names, their threads and the work that
 * waits for them.
 *
 * <p>Starting points: {@link io.heliograph.storage.engine.lane.Lane} and {@link
 * io.heliograph.storage.engine.lane.LaneWork}. The consumer thread hands work over; each lane does
 * its own in order.
 */
@NullMarked
package io.heliograph.storage.engine.lane;

import org.jspecify.annotations.NullMarked;
