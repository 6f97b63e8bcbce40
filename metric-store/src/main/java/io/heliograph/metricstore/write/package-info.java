/**
 * Schedules checkpoints, compaction and deletions in log order.
 *
 * <p>Entry points: {@link io.heliograph.metricstore.write.AppliedLog} tracks the applied log
 * position, and {@link io.heliograph.metricstore.write.HeadWriter} writes the heads to blocks.
 *
 * <p>Guarded by the store's apply lock, unless a class names a background thread.
 */
@NullMarked
package io.heliograph.metricstore.write;

import org.jspecify.annotations.NullMarked;
