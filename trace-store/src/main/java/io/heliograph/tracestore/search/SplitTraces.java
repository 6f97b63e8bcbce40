package io.heliograph.tracestore.search;

import io.heliograph.tracestore.search.WholeTraces.Fragment;
import io.heliograph.tracestore.span.TraceId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The multi-page traces that the workers of one scan have looked up. The first worker that finds a
 * trace emits all of it, unless its root suffices. Thread-safe.
 */
final class SplitTraces {

  private final boolean needsOnlyRoot;
  private final boolean isOwnSpansOnly;

  /**
   * The span ID of the root that represents a trace, or {@link SoleRoot#NONE} if the whole trace is
   * emitted.
   */
  private final Map<TraceId, Long> roots = new ConcurrentHashMap<>();

  /**
   * @param isOwnSpansOnly how a trace with spans in several shards is counted; see {@link
   *     #isOwnSpansOnly()}
   */
  SplitTraces(SpanScan.Extent extent, boolean isOwnSpansOnly) {
    this.isOwnSpansOnly = isOwnSpansOnly;
    this.needsOnlyRoot = extent == SpanScan.Extent.ROOTS;
  }

  /**
   * How a trace with spans in several shards is counted once. If true, each of these shards emits
   * it, with only its own spans in range; that requires a filter that matches every counted span.
   * If false, the lowest shard with a matching span emits it.
   */
  boolean isOwnSpansOnly() {
    return isOwnSpansOnly;
  }

  boolean contains(TraceId traceId) {
    return roots.containsKey(traceId);
  }

  /** Records a trace, and returns whether the caller must emit the whole trace. */
  boolean add(TraceId traceId, List<Fragment> fragments) {
    long root = needsOnlyRoot ? SoleRoot.spanId(fragments) : SoleRoot.NONE;
    return roots.putIfAbsent(traceId, root) == null && root == SoleRoot.NONE;
  }

  /** Returns the row of the root that represents a fragment's trace, or -1 if it is elsewhere. */
  int rootRow(Fragment fragment) {
    long root = roots.getOrDefault(fragment.page().traces().id(fragment.trace()), SoleRoot.NONE);
    if (root != SoleRoot.NONE) {
      for (int row = fragment.rows().from(); row < fragment.rows().to(); row++) {
        if (fragment.page().spanId(row) == root && fragment.visible().contains(row)) {
          return row;
        }
      }
    }
    return -1;
  }
}
