/**
 * Reads of spans across all shards. A single server is the case of one shard.
 *
 * <p>Starting point: {@link io.heliograph.query.spans.Traces}. Thread-safe.
 */
@NullMarked
package io.heliograph.query.spans;

import org.jspecify.annotations.NullMarked;
