package io.heliograph.tracestore.red;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;

/** Encodes non-negative doubles that are mostly integers: a varint of 2n, or 1 and the bits. */
final class CompactDoubles {

  private static final double INTEGER_LIMIT = 0x1p62;

  private CompactDoubles() {}

  static void write(double value, ByteOutput out) {
    if (value < INTEGER_LIMIT && value == Math.rint(value)) {
      out.varint((long) value << 1);
    } else {
      out.varint(1);
      out.u64(Double.doubleToRawLongBits(value));
    }
  }

  static double read(ByteInput in) {
    long code = in.varint();
    return code == 1 ? Double.longBitsToDouble(in.u64()) : (double) (code >>> 1);
  }
}
