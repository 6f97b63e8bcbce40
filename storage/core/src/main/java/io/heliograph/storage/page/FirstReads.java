package io.heliograph.storage.page;

import io.heliograph.storage.table.HashFilter;

/**
 * The columns that were read without being cached. Every column of a first execution passes through
 * here, so there is no atomic operation. Thread-safe: a race loses a key, which delays its
 * admission by one read.
 */
final class FirstReads {

  private static final int KEYS_MAX = 1 << 18;

  private final HashFilter keys = new HashFilter(KEYS_MAX * Byte.SIZE);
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
    if (keys.mayContain(hash)) {
      return false;
    }
    keys.add(hash);
    count++;
    return true;
  }
}
