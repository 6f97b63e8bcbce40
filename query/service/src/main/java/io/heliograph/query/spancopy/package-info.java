/**
 * Lets a shard read whole traces when their spans are in several shards. Shards copy to each other
 * spans only while the shard map has more than one period of spans.
 *
 * <p>Starting point: {@link io.heliograph.query.spancopy.ShardCopySources}. Thread-safe.
 */
@NullMarked
package io.heliograph.query.spancopy;

import org.jspecify.annotations.NullMarked;
