/**
 * The summary of a sealed partition: the data that stays on local disk when the partition is
 * evicted, so that a search can skip it, or count its rows, without an object store request.
 *
 * <p>Starting points: {@link io.heliograph.storage.summary.SummaryWriter} writes one, {@link
 * io.heliograph.storage.summary.PartitionSummary} reads it, from any thread. The format is
 * described in docs/format/partition.md.
 */
@NullMarked
package io.heliograph.storage.summary;

import org.jspecify.annotations.NullMarked;
