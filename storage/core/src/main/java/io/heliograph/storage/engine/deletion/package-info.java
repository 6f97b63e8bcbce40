/**
 * Deleting a tenant's rows from live, sealed and evicted partitions.
 *
 * <p>Starting points: {@link io.heliograph.storage.engine.deletion.Deletions} is the queue, {@link
 * io.heliograph.storage.engine.deletion.Deletion} one of them. The consumer thread changes the
 * shards; partitions are written anew on the maintenance executor.
 */
@NullMarked
package io.heliograph.storage.engine.deletion;

import org.jspecify.annotations.NullMarked;
