package io.heliograph.storage.index;

/**
 * The terms of one page, for the question whether it can have some term: a Bloom filter of their
 * hashes, in which the bits of a term are in one word. Says yes to about 2 % of the terms that the
 * page doesn't have. Immutable.
 */
final class TermFilter {

  private static final int BITS_PER_TERM = 12;

  /** The golden ratio's fractional part: spreads hashes over all bits of a long. */
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  /** As many as a power of two. */
  private final long[] words;

  private TermFilter(int size) {
    this.words = new long[2 * Integer.highestOneBit(1 + size * BITS_PER_TERM / Long.SIZE)];
  }

  static TermFilter of(PageTerms terms) {
    TermFilter filter = new TermFilter(terms.size());
    terms.forEach(filter::add);
    return filter;
  }

  private void add(int hash) {
    long spread = hash * MULTIPLIER;
    words[word(spread)] |= bits(spread);
  }

  /**
   * Whether the page can have a term.
   *
   * @param hash as {@link TermHash} makes it
   */
  boolean canHave(int hash) {
    long spread = hash * MULTIPLIER;
    long bits = bits(spread);
    return (words[word(spread)] & bits) == bits;
  }

  private int word(long spread) {
    return (int) (spread >>> 16) & (words.length - 1);
  }

  /** Four bits; a shift takes the lowest six bits of its distance. */
  private static long bits(long spread) {
    return 1L << (spread >>> 58)
        | 1L << (spread >>> 52)
        | 1L << (spread >>> 46)
        | 1L << (spread >>> 40);
  }
}
