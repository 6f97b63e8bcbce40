/**
 * Background work on partitions: sealing them, and rewriting them without deleted rows or with
 * merged pages.
 *
 * <p>Starting points: {@link io.heliograph.storage.partition.maintenance.PartitionSealer} and
 * {@link io.heliograph.storage.partition.maintenance.PartitionRewriter}; a store uses a {@link
 * io.heliograph.storage.partition.maintenance.PageEdit} to select the rows to delete. One thread at
 * a time works on a partition.
 */
@NullMarked
package io.heliograph.storage.partition.maintenance;

import org.jspecify.annotations.NullMarked;
