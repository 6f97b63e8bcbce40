package io.heliograph.analysis.explain;

import io.heliograph.analysis.explain.compare.ItemPage;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.Call;
import io.heliograph.storage.sample.Sample;
import io.heliograph.storage.search.PageSampler;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A snapshot of a store's items, or of its stored sample. Every pass returns the same pages in the
 * same order. Confined to one thread at a time.
 */
interface ItemSource<P extends ItemPage> extends AutoCloseable {

  /** Opens the sources of one signal on one shard. */
  interface Opener<P extends ItemPage> {

    /**
     * @param sampleRows the size of the stored sample to read; 0 for all items
     */
    ItemSource<P> open(Call call, RequestedSets sets, long sampleRows);
  }

  /** The sets, compiled for this snapshot. */
  ItemSets<P> sets();

  /** Empty for all items. */
  Optional<Sample> sample();

  /** The number of items that each row of a page represents; empty if all are 1. */
  Optional<long[]> weights(P page);

  /**
   * Reads the pages that can have items of the sets, as {@link PageSampler#read} does.
   *
   * @param evaluation called concurrently; returns empty if the page has no relevant items
   * @return whether all wanted pages were read; if not, {@link #warnings} gives the reason
   */
  <T> boolean read(Function<P, Optional<T>> evaluation, PageSampler.Sink<T> sink);

  /** The reasons why items are missing so far. */
  List<Warning> warnings();

  @Override
  void close();
}
