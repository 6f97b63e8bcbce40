/**
 * The head: a growing index of series, and the points that are not yet in a block.
 *
 * <p>Entry points: {@link io.heliograph.metricstore.head.Generation} and {@link
 * io.heliograph.metricstore.head.FrameApplier}. One thread writes while any number read. Readers
 * access points through a count that is published after each frame, and the index under a read
 * lock.
 */
@NullMarked
package io.heliograph.metricstore.head;

import org.jspecify.annotations.NullMarked;
