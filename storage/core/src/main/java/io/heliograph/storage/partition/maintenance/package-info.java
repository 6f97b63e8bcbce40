/**
 * The slow work on partitions: sealing them, and writing them anew without deleted rows.
 *
 * <p>Starting points: {@link io.heliograph.storage.partition.maintenance.PartitionSealer} and
 * {@link io.heliograph.storage.partition.maintenance.PartitionRewriter}; a store says by a {@link
 * io.heliograph.storage.partition.maintenance.PageEdit} which rows go. One thread at a time works
 * on a partition.
 */
@NullMarked
package io.heliograph.storage.partition.maintenance;

import org.jspecify.annotations.NullMarked;
