package io.heliograph.storage.encoding;

/** Signed numbers as unsigned ones, of which those near zero are small. */
public final class ZigZag {

  private ZigZag() {}

  public static long encode(long signed) {
    return (signed << 1) ^ (signed >> 63);
  }

  public static long decode(long unsigned) {
    return (unsigned >>> 1) ^ -(unsigned & 1);
  }
}
