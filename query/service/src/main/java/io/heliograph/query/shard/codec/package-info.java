/**
 * The binary encoding of requests and partial results between shards. Start at {@link
 * io.heliograph.query.shard.codec.ShardCodecs}. All codecs are thread-safe.
 *
 * <p>Neighbouring versions must understand each other. A record may gain components at its end: an
 * older reader skips them, and a newer reader takes a missing one as zero, empty or null. Sealed
 * types and types with their own encoding have no such value, so wrap them in an {@code Optional}.
 * Enum constants and the subtypes of a sealed type are identified by name, and a reader rejects
 * names that it does not know, so only those of requests may be added. Any other change needs a new
 * method name. {@code ReleasedShardProtocolTest} enforces these rules.
 */
@NullMarked
package io.heliograph.query.shard.codec;

import org.jspecify.annotations.NullMarked;
