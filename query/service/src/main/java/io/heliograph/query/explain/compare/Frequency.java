package io.heliograph.query.explain.compare;

/**
 * The thresholds of frequency from which a value is looked at by itself. The rare values of a field
 * count together, as there can be millions, and each says nothing.
 *
 * <p>A value that a share of all items has, at least the same share of some page's items has. So a
 * page's rare values can be left out as soon as it is counted. Moderately rare ones are kept all
 * the same, so that few have to be counted again.
 */
final class Frequency {

  /** One item in so many is enough. */
  private static final long PART = 200;

  /** Fewer items can have a value in common by chance, or because they are of one trace. */
  private static final long ITEMS_MIN = 5;

  /** So many items of a page are enough, whatever part of it they are. */
  private static final long ITEMS_OF_PAGE = 10;

  private Frequency() {}

  /**
   * Whether a value is kept that so many items of a page have.
   *
   * @param all items of the page
   */
  static boolean isKept(long counts, long all) {
    return isPartOfPage(TwoCounts.selection(counts), TwoCounts.selection(all))
        || isPartOfPage(TwoCounts.baseline(counts), TwoCounts.baseline(all));
  }

  private static boolean isPartOfPage(long count, long all) {
    return count >= ITEMS_OF_PAGE || (count > 0 && count * PART >= all);
  }

  /**
   * Whether a value is looked at by itself that so many items have.
   *
   * @param all items
   */
  static boolean isTelling(long counts, long all) {
    return isPart(TwoCounts.selection(counts), TwoCounts.selection(all))
        || isPart(TwoCounts.baseline(counts), TwoCounts.baseline(all));
  }

  private static boolean isPart(long count, long all) {
    return count >= ITEMS_MIN && count * PART >= all;
  }
}
