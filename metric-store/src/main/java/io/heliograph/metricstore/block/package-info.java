/**
 * Block files: immutable files with the points of many series over a time range.
 *
 * <p>An <em>increment</em> holds the points that the head collected between two checkpoints, and
 * refers to the series of its generation by number. A <em>sealed</em> block has its own index and
 * is self-contained. Entry points: {@link io.heliograph.metricstore.block.BlockWriter}, {@link
 * io.heliograph.metricstore.block.BlockReader}; {@code docs/format/metric-block.md} describes the
 * format. Readers are thread-safe; all other classes are confined to one thread.
 */
@NullMarked
package io.heliograph.metricstore.block;

import org.jspecify.annotations.NullMarked;
