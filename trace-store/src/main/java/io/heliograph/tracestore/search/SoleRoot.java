package io.heliograph.tracestore.search;

import io.heliograph.storage.table.LongMap;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.search.WholeTraces.Fragment;
import java.util.List;

/** Finds the root of a trace whose spans form one tree, from its span IDs and parent IDs alone. */
final class SoleRoot {

  /** No span has this ID. */
  static final long NONE = 0;

  private SoleRoot() {}

  /**
   * The ID of the only visible span without a parent ID. {@link #NONE} if there are none or
   * several, or if the trace has a missing parent, a cycle or a shared span ID.
   */
  static long spanId(List<Fragment> fragments) {
    int rowCount = fragments.stream().mapToInt(fragment -> fragment.rows().size()).sum();
    long[] ids = new long[rowCount];
    long[] parentIds = new long[rowCount];
    int count = 0;
    for (Fragment fragment : fragments) {
      RowRange rows = fragment.rows();
      int next = count;
      fragment.page().readSpanIds(rows, ids, next);
      fragment.page().readParentSpanIds(rows, ids, parentIds, next);
      for (int row = rows.from(); row < rows.to(); row++, next++) {
        if (fragment.visible().contains(row)) {
          ids[count] = ids[next];
          parentIds[count++] = parentIds[next];
        }
      }
    }
    return of(ids, parentIds, count);
  }

  private static long of(long[] ids, long[] parentIds, int count) {
    LongMap spans = new LongMap(count);
    int root = LongMap.ABSENT;
    for (int span = 0; span < count; span++) {
      if (spans.putIfAbsent(ids[span], span) != LongMap.ABSENT) {
        return NONE;
      }
      root = parentIds[span] == NONE ? span : root;
    }
    return root != LongMap.ABSENT && allDescendFrom(root, spans, parentIds) ? ids[root] : NONE;
  }

  /** Walks up from each span to one that an earlier walk has connected to the root. */
  private static boolean allDescendFrom(int root, LongMap spans, long[] parentIds) {
    int[] walks = new int[spans.size()];
    walks[root] = -1;
    for (int first = 0; first < walks.length; first++) {
      int span = first;
      while (span != LongMap.ABSENT && walks[span] == 0) {
        walks[span] = first + 1;
        span = spans.get(parentIds[span]);
      }
      if (span == LongMap.ABSENT || walks[span] == first + 1) {
        return false;
      }
    }
    return true;
  }
}
