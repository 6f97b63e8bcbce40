package io.heliograph.storage.page;

/**
 * A Bloom filter of the columns that were read without being cached. Every column of a first
 * execution passes through it, so it takes one memory access and no atomic operation. Thread-safe:
 * a race loses a key, which delays its admission by one read.
 */
final class FirstReads {

  private static final int WORDS = 1 << 15;

  /** With a byte per key, about 3 % of new keys appear to be known. */
  private static final int KEYS_MAX = WORDS * Long.BYTES;

  private final long[] words = new long[WORDS];
  private final long sinceNanos;
  private int count;

  FirstReads(long sinceNanos) {
    this.sinceNanos = sinceNanos;
  }

  long sinceNanos() {
    return sinceNanos;
  }

  boolean isFull() {
    return count >= KEYS_MAX;
  }

  /** Adds the hash of a key, and returns whether it is new. */
  boolean add(long hash) {
    int word = (int) (hash >>> Integer.SIZE) & (WORDS - 1);
    long bits = 1L << hash | 1L << (hash >>> 6) | 1L << (hash >>> 12) | 1L << (hash >>> 18);
    if ((words[word] & bits) == bits) {
      return false;
    }
    words[word] |= bits;
    count++;
    return true;
  }
}
