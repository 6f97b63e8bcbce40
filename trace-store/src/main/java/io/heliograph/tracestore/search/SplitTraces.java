package io.heliograph.tracestore.search;

import io.heliograph.tracestore.search.WholeTraces.Fragment;
import io.heliograph.tracestore.span.TraceId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The traces in several pages that the workers of one scan have looked up. The first worker that
 * finds a trace shows it whole, unless its root is enough. Thread-safe.
 */
final class SplitTraces {

  private final boolean isRootEnough;

  /**
   * The span ID of the root that stands for a trace, or {@link SoleRoot#NONE} if it is shown whole.
   */
  private final Map<TraceId, Long> roots = new ConcurrentHashMap<>();

  SplitTraces(SpanScan.Extent extent) {
    this.isRootEnough = extent == SpanScan.Extent.ROOTS;
  }

  boolean contains(TraceId traceId) {
    return roots.containsKey(traceId);
  }

  /** Records a trace, and returns whether the caller has to show it whole. */
  boolean add(TraceId traceId, List<Fragment> fragments) {
    long root = isRootEnough ? SoleRoot.spanId(fragments) : SoleRoot.NONE;
    return roots.putIfAbsent(traceId, root) == null && root == SoleRoot.NONE;
  }

  /** The row of the root that stands for a fragment's trace; -1 if the fragment has no such row. */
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
