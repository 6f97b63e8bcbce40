package io.heliograph.tracestore.search;

import io.heliograph.tracestore.span.TraceId;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The multi-page traces that the workers of one scan have looked up. The first worker that finds a
 * trace emits all of it. Thread-safe.
 *
 * @param isOwnSpansOnly how a trace with spans in several shards is counted once. If true, each of
 *     these shards emits it, with only its own spans in range; that requires a filter that matches
 *     every counted span. If false, the lowest shard with a matching span emits it
 */
record SplitTraces(boolean isOwnSpansOnly, Set<TraceId> traceIds) {

  SplitTraces(boolean isOwnSpansOnly) {
    this(isOwnSpansOnly, ConcurrentHashMap.newKeySet());
  }
}
