package io.heliograph.analysis.explain;

import io.heliograph.analysis.explain.compare.ItemPage;
import io.heliograph.storage.search.ParallelPageEvaluator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A snapshot of a store's items. Every pass returns the same pages in the same order. Confined to
 * one thread at a time.
 */
interface ItemSource<P extends ItemPage> extends AutoCloseable {

  /**
   * Reads pages of the ranges alternately, until the consumer has enough of each.
   *
   * @param evaluation called concurrently; returns empty if the page has no relevant items
   * @param consumer called on this thread
   * @return whether all wanted pages were read; if not, {@link #warnings} gives the reason
   */
  <T> boolean read(
      List<ItemSets.Scan> scans,
      Function<P, Optional<T>> evaluation,
      ParallelPageEvaluator.ResultConsumer<T> consumer);

  /** The reasons why items are missing so far. */
  List<String> warnings();

  @Override
  void close();
}
