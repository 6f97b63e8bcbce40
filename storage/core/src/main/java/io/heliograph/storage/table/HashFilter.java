package io.heliograph.storage.table;

import com.google.common.math.IntMath;

/**
 * A Bloom filter in which all bits of a hash are in one word, so that an operation takes one memory
 * access. About 3 % of new hashes appear to be known at 8 bits per hash, and 1 % at 12. Concurrent
 * additions may lose a hash.
 */
public final class HashFilter {
  /** The golden ratio's fractional part: spreads hashes over all bits of a long. */
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  /** The length is a power of two. */
  private final long[] words;

  /** Creates an empty filter of at least this many bits. */
  public HashFilter(int bits) {
    this.words = new long[IntMath.ceilingPowerOfTwo(Math.max(1, Math.ceilDiv(bits, Long.SIZE)))];
  }

  public void add(long hash) {
    long spread = hash * MULTIPLIER;
    words[word(spread)] |= bits(spread);
  }

  public boolean mayContain(long hash) {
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
