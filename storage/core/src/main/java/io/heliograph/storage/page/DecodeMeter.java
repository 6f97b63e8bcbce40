package io.heliograph.storage.page;

/** Receives the cost of reading a page. */
@FunctionalInterface
public interface DecodeMeter {

  /** Counts nothing. */
  DecodeMeter NONE = bytes -> {};

  /**
   * Called when a column is opened, and may refuse it.
   *
   * @param rawBytes its length after decompression, without the parts that are decoded on demand
   */
  void decoding(long rawBytes);

  /** Called for each such part. It must not fail, because any access to a value can decode one. */
  default void decodedPart(long rawBytes) {}

  /**
   * Called before a column is read, for a meter that reserves memory.
   *
   * @param rawBytes the whole column's length after decompression
   * @param pageBytes the length of the page's directory and of all open columns, with this one
   */
  default void holding(long rawBytes, long pageBytes) {}
}
