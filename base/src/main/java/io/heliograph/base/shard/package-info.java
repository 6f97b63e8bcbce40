/**
 * The shard map: the shards of a cluster, and the rule that assigns telemetry to them. All types
 * are immutable values. docs/format/shard-map.md specifies the document and the hashes.
 *
 * <p>Starting points: {@link io.heliograph.base.shard.ShardMap}; {@link
 * io.heliograph.base.shard.ShardKeys} for the key of a trace, a target or a log request.
 */
@NullMarked
package io.heliograph.base.shard;

import org.jspecify.annotations.NullMarked;
