package io.heliograph.tracestore.outline;

import io.heliograph.tracestore.copy.CopiedExtents;
import io.heliograph.tracestore.copy.CopySources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The outlines of other shards' spans of the traces for which this shard is a home. Joined with the
 * store's own outlines, they mark the traces that are split between shards. Not thread-safe.
 */
final class CopiedOutlines {

  private final List<PageOutline> outlines = new ArrayList<>();
  private final Map<Integer, Long> offsetsBySource = new HashMap<>();
  private Object placement = CopySources.NONE.placement();

  /** Returns the outlines so far, or none if traces have other homes than when they were built. */
  List<PageOutline> keptFor(CopySources sources) {
    if (!placement.equals(sources.placement())) {
      placement = sources.placement();
      outlines.clear();
      offsetsBySource.clear();
    }
    return outlines;
  }

  /**
   * Fetches the outlines of the spans that the sources received since the last call.
   *
   * @param rowsMax the maximum number of spans that the sources may read; see {@link
   *     CopySources#extents}
   * @param join must join the outlines of a response with all others, even if it throws
   */
  void catchUp(CopySources sources, long rowsMax, Consumer<List<PageOutline>> join) {
    for (boolean hasMore = true; hasMore; ) {
      hasMore = false;
      for (CopiedExtents copied :
          sources.extents(source -> offsetsBySource.getOrDefault(source, 0L), rowsMax)) {
        List<PageOutline> added = copied.pages().stream().map(PageOutline::of).toList();
        outlines.addAll(added);
        offsetsBySource.put(copied.source(), copied.nextOffset());
        join.accept(added);
        hasMore |= copied.hasMore();
      }
    }
  }
}
