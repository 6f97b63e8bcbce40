/**
 * A shard: the rows and partitions of one tenant that come from one log partition and one lane, and
 * the settings for writing pages and for committing, sealing and dropping partitions.
 *
 * <p>Starting points: {@link io.heliograph.storage.engine.shard.Shard}, and {@link
 * io.heliograph.storage.engine.shard.ShardRows}, which a store implements. A shard is confined to
 * its lane; sealing runs on the maintenance executor.
 */
@NullMarked
package io.heliograph.storage.engine.shard;

import org.jspecify.annotations.NullMarked;
