package io.heliograph.storage.aggregate;

import io.heliograph.storage.search.ScannedPage;

/**
 * The partial result of an aggregation over some of its pages.
 *
 * <p>Between calls an accumulator holds only plain values, such as label values, step numbers,
 * counts and times, and never a page, a row number or a dictionary code. It therefore does not
 * depend on which pages it was given, or in which order. Limits, ranks, quantiles and rates are
 * computed after the last merge.
 *
 * <p>Implementations fetch their columns first and update their state second, so that a corrupt
 * column leaves no half-counted page. Confined to one thread at a time.
 *
 * @param <T> a page as the store presents it
 * @param <A> the implementing class
 */
public interface Accumulator<T, A extends Accumulator<T, A>> {

  /**
   * Adds a page from its summary and tally, without opening it. All rows of the page are in the
   * time range, but its mask and the filter of the query have not been applied.
   *
   * @return false if the metadata is not enough; the page is then read and passed to {@link #add}
   */
  default boolean addMetadata(ScannedPage page) {
    return false;
  }

  /**
   * Whether {@link #addMetadata} omits the services that a page's mask hides. Otherwise such a page
   * is read.
   */
  default boolean supportsScopes() {
    return false;
  }

  /** Adds the selected rows of a page. */
  void add(T page);

  /** Adds another partial result of the same query, which must not be used afterwards. */
  void merge(A other);
}
