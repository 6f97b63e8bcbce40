package io.heliograph.storage.index;

/**
 * A Bloom filter of one page's term hashes, in which all bits of a term are in one word. The false
 * positive rate is about 2%. Immutable.
 */
final class TermFilter {

  private static final int BITS_PER_TERM = 12;

  /** The golden ratio's fractional part: spreads hashes over all bits of a long. */
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  /** The length is a power of two. */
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
   * Whether the page may contain a term.
   *
   * @param hash computed by {@link TermHash}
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
