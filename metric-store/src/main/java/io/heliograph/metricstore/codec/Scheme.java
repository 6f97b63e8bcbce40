package io.heliograph.metricstore.codec;

import io.heliograph.base.encoding.CorruptBytesException;

/** How a vector is encoded. The code is in the low four bits of its first byte. */
enum Scheme {
  /** All values have the same bits. */
  CONST(0),
  /** Integers with a constant delta. */
  LINEAR(1),
  /** Frame of reference: offsets from the minimum of each mini-block. */
  FOR(2),
  /** Zigzag-encoded deltas. */
  DELTA(3),
  /** Deltas, as offsets from the minimum delta of each mini-block. */
  DELTA_FOR(4),
  /** Zigzag-encoded deltas of deltas. */
  DELTA2(5),
  /** Offsets from a straight line. */
  GRID(6),
  /** A dictionary of distinct values, and an index per value. */
  DICT(7),
  /** Each value XORed with the previous one, without the common trailing zeros. */
  XOR(8),
  /** Eight bytes per value. */
  RAW(9),
  /** Offsets from the minimum of the vector. */
  RANGE(10);

  /** The integers were divided by a common factor. */
  static final int FACTOR_FLAG = 0x10;

  /** Residuals, in units in the last place, follow the integers. */
  static final int RESIDUAL_FLAG = 0x20;

  /** The positions and bits of values that are not representable as integers follow. */
  static final int EXCEPTIONS_FLAG = 0x40;

  /** The integers are scaled doubles; the number of the exponent pair follows the first byte. */
  static final int DECIMAL_FLAG = 0x80;

  private static final Scheme[] BY_CODE = values();

  private final int code;

  Scheme(int code) {
    this.code = code;
  }

  int code() {
    return code;
  }

  static Scheme ofHeader(int header) {
    int code = header & 0x0F;
    if (code >= BY_CODE.length) {
      throw new CorruptBytesException("unknown vector scheme: " + code + " (expected: 0 to 10)");
    }
    return BY_CODE[code];
  }
}
