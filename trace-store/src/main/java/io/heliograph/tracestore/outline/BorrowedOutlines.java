package io.heliograph.tracestore.outline;

import io.heliograph.tracestore.lending.Lenders;
import io.heliograph.tracestore.lending.LentExtents;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The outlines of other shards' spans of the traces for which this shard is a home. Joined with the
 * store's own outlines, they mark the traces that are split between shards. Not thread-safe.
 */
final class BorrowedOutlines {

  private final List<PageOutline> outlines = new ArrayList<>();
  private final Map<Integer, Long> offsetsByLender = new HashMap<>();
  private Object placement = Lenders.NONE.placement();

  /** Returns the outlines so far, or none if traces have other homes than when they were built. */
  List<PageOutline> keptFor(Lenders lenders) {
    if (!placement.equals(lenders.placement())) {
      placement = lenders.placement();
      outlines.clear();
      offsetsByLender.clear();
    }
    return outlines;
  }

  /**
   * Fetches the outlines of the spans that the lenders received since the last call.
   *
   * @param rowsMax the maximum number of spans that the lenders may read; see {@link
   *     Lenders#extents}
   * @param join must join the outlines of a response with all others, even if it throws
   */
  void catchUp(Lenders lenders, long rowsMax, Consumer<List<PageOutline>> join) {
    for (boolean hasMore = true; hasMore; ) {
      hasMore = false;
      for (LentExtents lent :
          lenders.extents(lender -> offsetsByLender.getOrDefault(lender, 0L), rowsMax)) {
        List<PageOutline> added = lent.pages().stream().map(PageOutline::of).toList();
        outlines.addAll(added);
        offsetsByLender.put(lent.lender(), lent.nextOffset());
        join.accept(added);
        hasMore |= lent.hasMore();
      }
    }
  }
}
