package io.heliograph.storage.page;

/** Receives the cost of reading a page, before the bytes are decoded. */
@FunctionalInterface
public interface DecodeMeter {

  /** Counts nothing. */
  DecodeMeter NONE = bytes -> {};

  /**
   * Called before bytes of a column are decoded.
   *
   * @param rawBytes their length after decompression
   */
  void decoding(long rawBytes);
}
