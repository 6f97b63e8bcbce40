/**
 * The spans that shards copy to each other. A change of the shard map gives some traces a new home,
 * and a trace that is in flight then, or that gets a late span, has spans in both.
 *
 * <p>Starting point: {@link io.heliograph.tracestore.copy.CopySources}, through which a store
 * reaches the other homes of its traces. It sees their spans as further pages. All types are
 * thread-safe.
 */
@NullMarked
package io.heliograph.tracestore.copy;

import org.jspecify.annotations.NullMarked;
