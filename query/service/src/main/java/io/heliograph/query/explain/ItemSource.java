package io.heliograph.query.explain;

import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.query.explain.compare.ItemPage;
import io.heliograph.storage.search.PagesAhead;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The items of a store as they were at one moment. Every reading shows the same pages in the same
 * order. Confined to the thread of the call.
 */
interface ItemSource<P extends ItemPage> {

  /**
   * Reads pages of some ranges in turn until enough was taken of each.
   *
   * @param evaluation called by several threads at once; empty if nothing of the page matters
   * @param taker called on this thread
   * @return whether everything was read that was wanted; else {@link #statistics} says why not
   */
  <T> boolean read(
      List<ItemSets.Scan> scans, Function<P, Optional<T>> evaluation, PagesAhead.Taker<T> taker);

  /** The cost of reading so far, and whether anything is missing. */
  QueryStatistics statistics();
}
