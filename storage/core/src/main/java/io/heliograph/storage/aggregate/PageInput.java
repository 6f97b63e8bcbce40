package io.heliograph.storage.aggregate;

import io.heliograph.storage.search.ScannedPage;
import java.util.function.Consumer;

/**
 * A store's side of an aggregation: it selects the rows of a page by visibility, time range and
 * filter. Thread-safe.
 *
 * @param <T> a page as the store presents it
 */
public interface PageInput<T> {

  /** Whether all rows of the page are visible and in the time range. Does not open the page. */
  boolean isWhole(ScannedPage page);

  /** Opens the page and passes its selected rows, if any, to the sink on the calling thread. */
  void read(ScannedPage page, Consumer<T> sink);
}
