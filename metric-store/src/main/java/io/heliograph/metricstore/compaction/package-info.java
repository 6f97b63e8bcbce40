/**
 * Compaction: merges adjacent increments into larger increments, an ended generation into two-hour
 * sealed blocks, and sealed blocks into one-day blocks.
 *
 * <p>Entry points: {@link io.heliograph.metricstore.compaction.SealedMerge} and {@link
 * io.heliograph.metricstore.compaction.IncrementMerge}. Confined to the compaction thread.
 */
@NullMarked
package io.heliograph.metricstore.compaction;

import org.jspecify.annotations.NullMarked;
