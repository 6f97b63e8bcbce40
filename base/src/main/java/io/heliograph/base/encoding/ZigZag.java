package io.heliograph.base.encoding;

/** ZigZag encoding: maps signed numbers to unsigned ones, so that values near zero stay small. */
public final class ZigZag {

  private ZigZag() {}

  public static long encode(long signed) {
    return (signed << 1) ^ (signed >> 63);
  }

  public static long decode(long unsigned) {
    return (unsigned >>> 1) ^ -(unsigned & 1);
  }
}
