package io.heliograph.storage.index;

import io.heliograph.storage.page.ByteHash;
import io.heliograph.storage.page.Bytes;

/** The hash that stands for a term of a field in the index. It reaches the disk. */
public final class TermHash {

  private static final long SEED = 0x243f6a8885a308d3L;

  private TermHash() {}

  static int of(String field, Bytes term) {
    return of(seed(field), term.unsafeArray(), 0, term.length());
  }

  /** The hash of the index in the upper half, and one that owes nothing to it in the lower. */
  public static long wide(String field, Bytes term) {
    return wide(seed(field), term);
  }

  /**
   * @param seed of the field
   */
  public static long wide(long seed, Bytes term) {
    return ByteHash.hash(term.unsafeArray(), 0, term.length(), seed);
  }

  /** The hash seed that tells a field's terms from equal terms of another. */
  public static long seed(String field) {
    Bytes name = Bytes.utf8(field);
    return ByteHash.hash(name.unsafeArray(), 0, name.length(), SEED);
  }

  /**
   * @param seed of the field
   */
  static int of(long seed, byte[] term, int offset, int length) {
    return (int) (ByteHash.hash(term, offset, length, seed) >>> Integer.SIZE);
  }
}
