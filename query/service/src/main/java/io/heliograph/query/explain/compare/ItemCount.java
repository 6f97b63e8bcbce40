package io.heliograph.query.explain.compare;

/**
 * Something that is counted of items, page by page.
 *
 * @param <T> what is counted of a page
 */
public interface ItemCount<T> {

  /**
   * Counts the items of a page. Called by several threads at once.
   *
   * @param weights {@link TwoCounts} of each row, 1 or 0 for each set, and one that is 0
   * @param all their sum
   */
  T count(ItemPage page, long[] weights, long all);

  /** Adds what was counted of a page: always in the same order, on one thread. */
  void add(T counted, long all);
}
