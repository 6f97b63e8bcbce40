package io.heliograph.metricstore.codec;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.ZigZag;
import io.heliograph.metricstore.codec.MiniBlocks.Form;
import java.util.Arrays;

/**
 * Chooses and writes the cheapest integer scheme for a vector. All arithmetic wraps at 64 bits, so
 * every long round-trips. Confined to one thread.
 */
final class IntegerVector {

  private final MiniBlocks miniBlocks = new MiniBlocks();
  private final long[] differences = new long[VectorEncoder.LENGTH];
  private final long[] secondDifferences = new long[VectorEncoder.LENGTH];
  private final long[] distances = new long[VectorEncoder.LENGTH];

  private Scheme scheme = Scheme.CONST;
  private long factor;
  private long slope;

  /** The scheme that the last plan chose. */
  Scheme scheme() {
    return scheme;
  }

  /** Whether the last plan divides by a common factor. */
  boolean hasFactor() {
    return factor > 1 && scheme != Scheme.LINEAR && scheme != Scheme.CONST;
  }

  /** Chooses a scheme with a fast heuristic and returns its size. */
  int planQuickly(long[] values, int count) {
    differences(values, count);
    int first = signedSize(values[0]);
    factor = 1;
    if (count < 2 || allEqual(differences, count - 1)) {
      scheme = count < 2 || differences[0] == 0 ? Scheme.CONST : Scheme.LINEAR;
      return first + (scheme == Scheme.LINEAR ? signedSize(differences[0]) : 0);
    }
    scheme = Scheme.DELTA;
    return first + miniBlocks.sizeBytes(differences, 0, count - 1, Form.ZIGZAG);
  }

  /**
   * Chooses the cheapest scheme and returns its size.
   *
   * @param mayBeLinear whether the values may be nearly linear, like timestamps
   */
  int plan(long[] values, int count, boolean mayBeLinear) {
    differences(values, count);
    if (count < 2 || allEqual(differences, count - 1)) {
      scheme = count < 2 || differences[0] == 0 ? Scheme.CONST : Scheme.LINEAR;
      return signedSize(values[0]) + (scheme == Scheme.LINEAR ? signedSize(differences[0]) : 0);
    }
    factor = commonFactor(count - 1);
    if (factor > 1) {
      for (int i = 0; i < count - 1; i++) {
        differences[i] /= factor;
      }
    }
    for (int i = 0; i < count - 2; i++) {
      secondDifferences[i] = differences[i + 1] - differences[i];
    }
    int shared = signedSize(values[0]) + (factor > 1 ? ByteOutput.varintLength(factor) : 0);
    int best = planDifferences(count, shared);
    if (mayBeLinear) {
      best = planGrid(values, count, shared, best);
    }
    return planRange(values, count, planDistances(values, count, shared, best));
  }

  private int planDifferences(int count, int shared) {
    scheme = Scheme.DELTA;
    int best = shared + miniBlocks.sizeBytes(differences, 0, count - 1, Form.ZIGZAG);
    int based = shared + miniBlocks.sizeBytes(differences, 0, count - 1, Form.BASED);
    if (based < best) {
      best = based;
      scheme = Scheme.DELTA_FOR;
    }
    int curved =
        shared
            + signedSize(differences[0])
            + miniBlocks.sizeBytes(secondDifferences, 0, count - 2, Form.ZIGZAG);
    if (curved < best) {
      best = curved;
      scheme = Scheme.DELTA2;
    }
    return best;
  }

  private int planGrid(long[] values, int count, int shared, int best) {
    if (!distancesFrom(values[0], values, count)) {
      return best;
    }
    long candidate = Math.round((double) distances[count - 1] / (count - 1));
    for (int i = 0; i < count; i++) {
      distances[i] -= i * candidate;
    }
    int size =
        shared + signedSize(candidate) + miniBlocks.sizeBytes(distances, 0, count, Form.BASED);
    if (size >= best) {
      return best;
    }
    scheme = Scheme.GRID;
    slope = candidate;
    return size;
  }

  /** Frame of reference wins ties, because it decodes without a running sum. */
  private int planDistances(long[] values, int count, int shared, int best) {
    if (!distancesFrom(values[0], values, count)) {
      return best;
    }
    int size = shared + miniBlocks.sizeBytes(distances, 0, count, Form.BASED);
    if (size > best) {
      return best;
    }
    scheme = Scheme.FOR;
    return size;
  }

  /** For wide, unordered values, where a base per mini-block would not help. */
  private int planRange(long[] values, int count, int best) {
    long origin = min(values, count);
    if (!distancesFrom(origin, values, count)) {
      return best;
    }
    int size =
        signedSize(origin)
            + (factor > 1 ? ByteOutput.varintLength(factor) : 0)
            + miniBlocks.sizeBytes(distances, 0, count, Form.UNSIGNED);
    if (size >= best) {
      return best;
    }
    scheme = Scheme.RANGE;
    return size;
  }

  private static long min(long[] values, int count) {
    long min = values[0];
    for (int i = 1; i < count; i++) {
      min = Math.min(min, values[i]);
    }
    return min;
  }

  /**
   * Writes the values as last planned, without the header byte. They must be the planned values.
   */
  void encode(long[] values, int count, ByteOutput out) {
    long origin = scheme == Scheme.RANGE ? min(values, count) : values[0];
    out.zigzag(origin);
    if (hasFactor()) {
      out.varint(factor);
    }
    switch (scheme) {
      case CONST -> {}
      case LINEAR -> out.zigzag(differences[0]);
      case DELTA -> miniBlocks.encode(differences, 0, count - 1, Form.ZIGZAG, out);
      case DELTA_FOR -> miniBlocks.encode(differences, 0, count - 1, Form.BASED, out);
      case DELTA2 -> {
        out.zigzag(differences[0]);
        miniBlocks.encode(secondDifferences, 0, count - 2, Form.ZIGZAG, out);
      }
      case FOR -> {
        distancesFrom(values[0], values, count);
        miniBlocks.encode(distances, 0, count, Form.BASED, out);
      }
      case RANGE -> {
        distancesFrom(origin, values, count);
        miniBlocks.encode(distances, 0, count, Form.UNSIGNED, out);
      }
      case GRID -> {
        out.zigzag(slope);
        distancesFrom(values[0], values, count);
        for (int i = 0; i < count; i++) {
          distances[i] -= i * slope;
        }
        miniBlocks.encode(distances, 0, count, Form.BASED, out);
      }
      case DICT, XOR, RAW -> throw new IllegalStateException("not an integer scheme: " + scheme);
    }
  }

  /** Decodes the output of {@link #encode} into {@code values[from, from + count)}. */
  static void decode(
      ByteInput in, Scheme scheme, boolean hasFactor, long[] values, int from, int count) {
    long first = in.zigzag();
    long factor = hasFactor ? in.varint() : 1;
    int to = from + count;
    switch (scheme) {
      case CONST -> Arrays.fill(values, from, to, first);
      case LINEAR -> {
        long difference = in.zigzag();
        for (int i = 0; i < count; i++) {
          values[from + i] = first + i * difference;
        }
      }
      case DELTA, DELTA_FOR -> {
        Form form = scheme == Scheme.DELTA ? Form.ZIGZAG : Form.BASED;
        values[from] = first;
        MiniBlocks.decodeSums(in, values, from + 1, count - 1, form, factor);
      }
      case DELTA2 -> {
        values[from + 1] = in.zigzag();
        MiniBlocks.decodeSums(in, values, from + 2, count - 2, Form.ZIGZAG, 1);
        values[from] = first;
        for (int i = from + 1; i < to; i++) {
          values[i] = values[i - 1] + factor * values[i];
        }
      }
      case FOR, RANGE -> {
        Form form = scheme == Scheme.FOR ? Form.BASED : Form.UNSIGNED;
        MiniBlocks.decode(in, values, from, count, form, hasFactor ? 0 : first);
        if (hasFactor) {
          for (int i = from; i < to; i++) {
            values[i] = first + factor * values[i];
          }
        }
      }
      case GRID -> {
        long slope = in.zigzag();
        MiniBlocks.decode(in, values, from, count, Form.BASED, 0);
        for (int i = 0; i < count; i++) {
          values[from + i] = first + factor * (values[from + i] + i * slope);
        }
      }
      case DICT, XOR, RAW -> throw new IllegalStateException("not an integer scheme: " + scheme);
    }
  }

  /**
   * Decodes integers to the bits of the doubles that they represent.
   *
   * @param pair the exponent pair; see {@link DecimalScaling}
   */
  static void decodeDoubles(
      ByteInput in, Scheme scheme, boolean hasFactor, int pair, long[] bits, int from, int count) {
    DoubleBlocks blocks = new DoubleBlocks(in, bits, pair);
    switch (scheme) {
      case FOR, RANGE -> {
        Form form = scheme == Scheme.FOR ? Form.BASED : Form.UNSIGNED;
        long first = in.zigzag();
        blocks.decode(from, count, form, first, hasFactor ? in.varint() : 1);
      }
      case DELTA, DELTA_FOR -> {
        Form form = scheme == Scheme.DELTA ? Form.ZIGZAG : Form.BASED;
        long first = in.zigzag();
        blocks.decodeSums(from, count, form, first, hasFactor ? in.varint() : 1);
      }
      case CONST, LINEAR, DELTA2, GRID, DICT, XOR, RAW -> {
        decode(in, scheme, hasFactor, bits, from, count);
        blocks.convert(from, count, 0, 1);
      }
    }
  }

  private void differences(long[] values, int count) {
    for (int i = 1; i < count; i++) {
      differences[i - 1] = values[i] - values[i - 1];
    }
  }

  static boolean allEqual(long[] values, int count) {
    for (int i = 1; i < count; i++) {
      if (values[i] != values[0]) {
        return false;
      }
    }
    return true;
  }

  private long commonFactor(int count) {
    long common = 0;
    for (int i = 0; i < count; i++) {
      long difference = differences[i];
      if (difference == Long.MIN_VALUE) {
        return 1;
      }
      common = greatestCommonDivisor(common, Math.abs(difference));
      if (common == 1) {
        return 1;
      }
    }
    return common;
  }

  private static long greatestCommonDivisor(long a, long b) {
    while (b != 0) {
      long rest = a % b;
      a = b;
      b = rest;
    }
    return a;
  }

  /** Returns false if a distance overflowed and is no longer a multiple of the factor. */
  private boolean distancesFrom(long origin, long[] values, int count) {
    for (int i = 0; i < count; i++) {
      long distance = values[i] - origin;
      if (factor > 1) {
        if (distance % factor != 0) {
          return false;
        }
        distance /= factor;
      }
      distances[i] = distance;
    }
    return true;
  }

  private static int signedSize(long value) {
    return ByteOutput.varintLength(ZigZag.encode(value));
  }
}
