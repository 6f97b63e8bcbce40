package io.heliograph.storage.page.codec;

import io.heliograph.base.encoding.BitPacking;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.encoding.Growth;
import io.heliograph.base.encoding.ZigZag;
import java.util.Arrays;

/**
 * Encodes a sequence of 64-bit integers in the cheapest of four forms.
 *
 * <p>Confined to the thread of its owner, because of its scratch space.
 */
final class IntegerCodec {

  /*
   * A sequence begins with a code:
   *
   *   CONSTANT  zigzag value
   *   FRAME     zigzag min, varint step, blocks of (varint base, u8 width, packed)
   *   DELTA     zigzag min, varint step, varint first, blocks of (zigzag base, u8 width, packed)
   *   RUNS      varint runs, sequence of run values, sequence of run lengths
   *
   * FRAME and DELTA first replace each value v by (v - min) / step, where step is the greatest
   * common divisor of the differences: clocks that tick in microseconds lose three digits this way.
   * Differences are taken modulo 2^64, so that every range of values works; when the range is above
   * 2^63 step stays 1, because division would be signed. Blocks have 256 values, so that an
   * outlier makes only its own block wide. All widths are known before anything is written, hence
   * the choice is exact.
   */
  private static final int CONSTANT = 0;
  private static final int FRAME = 1;
  private static final int DELTA = 2;
  private static final int RUNS = 3;

  /** The number of values per block. */
  static final int BLOCK = 256;

  /** A run costs two numbers, so runs are used only if their average length exceeds this. */
  private static final int RUN_LENGTH_THRESHOLD = 3;

  private long[] scaled = new long[BLOCK];
  private long[] deltas = new long[BLOCK];
  private long[] runValues = new long[BLOCK];
  private long[] runLengths = new long[BLOCK];

  void encode(long[] values, int count, ByteOutput out) {
    encode(values, count, out, true);
  }

  private void encode(long[] values, int count, ByteOutput out, boolean runsAllowed) {
    if (count == 0) {
      return;
    }
    long min = values[0];
    long max = values[0];
    int runs = 1;
    for (int i = 1; i < count; i++) {
      long value = values[i];
      min = Math.min(min, value);
      max = Math.max(max, value);
      runs += value != values[i - 1] ? 1 : 0;
    }
    if (min == max) {
      out.u8(CONSTANT);
      out.zigzag(min);
    } else if (runsAllowed && runs < count / RUN_LENGTH_THRESHOLD) {
      encodeRuns(values, count, runs, out);
    } else {
      encodeBlocks(values, count, min, max, out);
    }
  }

  private void encodeRuns(long[] values, int count, int runs, ByteOutput out) {
    if (runValues.length < runs) {
      runValues = new long[Growth.size(runValues.length, runs)];
      runLengths = new long[runValues.length];
    }
    Arrays.fill(runLengths, 0, runs, 0);
    int run = -1;
    for (int i = 0; i < count; i++) {
      if (i == 0 || values[i] != values[i - 1]) {
        runValues[++run] = values[i];
      }
      runLengths[run]++;
    }
    out.u8(RUNS);
    out.varint(runs);
    encode(runValues, runs, out, false);
    encode(runLengths, runs, out, false);
  }

  private void encodeBlocks(long[] values, int count, long min, long max, ByteOutput out) {
    long step = max - min < 0 ? 1 : step(values, count, min);
    scale(values, count, min, step);
    boolean delta = deltaLength(count) < frameLength(count);
    out.u8(delta ? DELTA : FRAME);
    out.zigzag(min);
    out.varint(step);
    if (delta) {
      out.varint(scaled[0]);
      writeDeltas(count - 1, out);
    } else {
      writeFrames(count, out);
    }
  }

  private static long step(long[] values, int count, long min) {
    long step = 0;
    for (int i = 0; i < count && step != 1; i++) {
      step = greatestCommonDivisor(values[i] - min, step);
    }
    return step;
  }

  private static long greatestCommonDivisor(long a, long b) {
    long x = a;
    long y = b;
    while (y != 0) {
      long rest = x % y;
      x = y;
      y = rest;
    }
    return x;
  }

  private void scale(long[] values, int count, long min, long step) {
    if (scaled.length < count) {
      scaled = new long[Growth.size(scaled.length, count)];
      deltas = new long[scaled.length];
    }
    for (int i = 0; i < count; i++) {
      scaled[i] = step == 1 ? values[i] - min : (values[i] - min) / step;
    }
    for (int i = 1; i < count; i++) {
      deltas[i - 1] = scaled[i] - scaled[i - 1];
    }
  }

  private long frameLength(int count) {
    long length = 0;
    for (int from = 0; from < count; from += BLOCK) {
      int size = Math.min(BLOCK, count - from);
      long base = minimumUnsigned(scaled, from, size);
      int width = BitPacking.width(differenceBits(scaled, from, size, base));
      length += 1 + ByteOutput.varintLength(base) + BitPacking.sizeBytes(size, width);
    }
    return length;
  }

  private long deltaLength(int count) {
    long length = ByteOutput.varintLength(scaled[0]);
    for (int from = 0; from < count - 1; from += BLOCK) {
      int size = Math.min(BLOCK, count - 1 - from);
      long base = minimum(deltas, from, size);
      int width = BitPacking.width(differenceBits(deltas, from, size, base));
      length += 1 + ByteOutput.varintLength(ZigZag.encode(base));
      length += BitPacking.sizeBytes(size, width);
    }
    return length;
  }

  private void writeFrames(int count, ByteOutput out) {
    for (int from = 0; from < count; from += BLOCK) {
      int size = Math.min(BLOCK, count - from);
      long base = minimumUnsigned(scaled, from, size);
      out.varint(base);
      writeBlock(scaled, from, size, base, out);
    }
  }

  private void writeDeltas(int count, ByteOutput out) {
    for (int from = 0; from < count; from += BLOCK) {
      int size = Math.min(BLOCK, count - from);
      long base = minimum(deltas, from, size);
      out.zigzag(base);
      writeBlock(deltas, from, size, base, out);
    }
  }

  private static void writeBlock(long[] values, int from, int size, long base, ByteOutput out) {
    int width = BitPacking.width(differenceBits(values, from, size, base));
    for (int i = from; i < from + size; i++) {
      values[i] -= base;
    }
    out.u8(width);
    BitPacking.pack(values, from, size, width, out);
  }

  private static long minimum(long[] values, int from, int size) {
    long minimum = values[from];
    for (int i = from + 1; i < from + size; i++) {
      minimum = Math.min(minimum, values[i]);
    }
    return minimum;
  }

  private static long minimumUnsigned(long[] values, int from, int size) {
    long minimum = values[from];
    for (int i = from + 1; i < from + size; i++) {
      if (Long.compareUnsigned(values[i], minimum) < 0) {
        minimum = values[i];
      }
    }
    return minimum;
  }

  /** A number with as many bits as the greatest unsigned difference from {@code base}. */
  private static long differenceBits(long[] values, int from, int size, long base) {
    long bits = 0;
    for (int i = from; i < from + size; i++) {
      bits |= values[i] - base;
    }
    return bits;
  }

  /**
   * Reads {@code count} integers, which must be the encoded count. Encodings with random access are
   * not decoded yet.
   */
  static StoredIntegers read(ByteInput in, int count) {
    if (count == 0) {
      return new StoredIntegers.Unpacked(new long[0], 0);
    }
    int code = in.u8();
    return switch (code) {
      case CONSTANT -> IntegerRuns.constant(in.zigzag(), count);
      case FRAME -> PackedIntegers.read(in, count);
      case RUNS -> readRuns(in, count);
      default -> {
        long[] values = new long[count];
        decode(code, in, values, count, true);
        yield new StoredIntegers.Unpacked(values, count);
      }
    };
  }

  /** Decodes {@code count} integers, which must be the encoded count. */
  static long[] decode(ByteInput in, int count) {
    long[] values = new long[count];
    decode(in, values, count, true);
    return values;
  }

  private static void decode(ByteInput in, long[] target, int count, boolean runsAllowed) {
    if (count > 0) {
      decode(in.u8(), in, target, count, runsAllowed);
    }
  }

  private static void decode(
      int code, ByteInput in, long[] target, int count, boolean runsAllowed) {
    switch (code) {
      case CONSTANT -> Arrays.fill(target, 0, count, in.zigzag());
      case FRAME -> PackedIntegers.read(in, count).unpack(target, 0);
      case DELTA -> decodeDeltas(in, target, count);
      case RUNS -> {
        if (!runsAllowed) {
          throw new CorruptBytesException(
              "invalid integer encoding: nested runs (expected: plain runs)");
        }
        readRuns(in, count).unpack(target, 0);
      }
      default ->
          throw new CorruptBytesException("unknown integer encoding: " + code + " (expected: 0-3)");
    }
  }

  private static IntegerRuns readRuns(ByteInput in, int count) {
    int runs = in.size("runs", count);
    long[] values = new long[runs];
    long[] lengths = new long[runs];
    decode(in, values, runs, false);
    decode(in, lengths, runs, false);
    return new IntegerRuns(values, lengths, count);
  }

  private static void decodeDeltas(ByteInput in, long[] target, int count) {
    long min = in.zigzag();
    long step = in.varint();
    target[0] = in.varint() + (step == 1 ? min : 0);
    for (int from = 1; from < count; from += BLOCK) {
      long base = in.zigzag();
      int width = BitPacking.readWidth(in);
      BitPacking.unpackSums(in, target, from, Math.min(BLOCK, count - from), width, base);
    }
    if (step != 1) {
      unscale(target, 0, count, min, step);
    }
  }

  static void unscale(long[] target, int from, int count, long min, long step) {
    for (int i = from; i < from + count; i++) {
      target[i] = target[i] * step + min;
    }
  }
}
