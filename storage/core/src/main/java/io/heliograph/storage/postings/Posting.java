package io.heliograph.storage.postings;

/**
 * A term's hash and a page that has the term, in one number: the unsigned hash in the upper bits,
 * the page in the lower 31. Postings are in the order of these numbers.
 */
public final class Posting {

  /** A sentinel that is greater than every posting. */
  static final long END = Long.MAX_VALUE;

  private static final int PAGE_BITS = 31;

  private Posting() {}

  /**
   * @param page number of the page in its segment, from 0
   */
  public static long of(int hash, int page) {
    return (Integer.toUnsignedLong(hash) << PAGE_BITS) | page;
  }

  static int hash(long posting) {
    return (int) (posting >>> PAGE_BITS);
  }

  static int page(long posting) {
    return (int) posting & Integer.MAX_VALUE;
  }
}
