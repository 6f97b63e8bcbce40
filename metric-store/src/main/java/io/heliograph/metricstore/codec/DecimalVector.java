package io.heliograph.metricstore.codec;

import io.heliograph.base.encoding.BitPacking;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.ZigZag;
import io.heliograph.metricstore.codec.MiniBlocks.Form;
import java.util.Arrays;
import java.util.Objects;

/** A vector of doubles as integers, residuals and exceptions. Confined to one thread. */
final class DecimalVector {

  /** A wider residual costs more than storing the raw value. */
  private static final int MAX_RESIDUAL_BITS = 44;

  private static final int SAMPLE = 128;
  private static final int QUICK_SAMPLE = 6;
  private static final int SAMPLE_RUN = 8;
  private static final int CANDIDATES = 8;
  private static final int EXCEPTION_BITS = 80;

  private final long[] quotients = new long[VectorEncoder.LENGTH];
  private final long[] residuals = new long[VectorEncoder.LENGTH];
  private final int[] exceptionPositions = new int[VectorEncoder.LENGTH];
  private final long[] exceptionBits = new long[VectorEncoder.LENGTH];
  private final long[] sample = new long[SAMPLE];
  private final int[] candidates = new int[CANDIDATES];
  private final long[] candidateCosts = new long[CANDIDATES];
  private int exceptionCount;
  private boolean hasResiduals;
  private int pair;

  /** Splits the vector by {@code pair} and returns the size of the cheapest encoding. */
  int plan(long[] bits, int count, int pair, IntegerVector integers, MiniBlocks miniBlocks) {
    split(bits, count, pair);
    return exceptionCount > count / 2
        ? Integer.MAX_VALUE
        : size(count, integers.plan(quotients, count, false), miniBlocks);
  }

  /** Plans with a pair and an integer scheme that are chosen by fast heuristics. */
  int planQuickly(long[] bits, int count, IntegerVector integers, MiniBlocks miniBlocks) {
    split(bits, count, quickPair(bits, count));
    return exceptionCount > count / 2
        ? Integer.MAX_VALUE
        : size(count, integers.planQuickly(quotients, count), miniBlocks);
  }

  /** Picks a pair from the decimal places of a sample; the integer pair if there are too many. */
  private static int quickPair(long[] bits, int count) {
    int digits = 0;
    int step = Math.ceilDiv(count, QUICK_SAMPLE);
    for (int i = 0; i < count; i += step) {
      double value = Double.longBitsToDouble(bits[i]);
      digits = Double.isFinite(value) ? DecimalScaling.digits(value, digits) : digits;
    }
    return digits > DecimalScaling.QUICK_DIGITS_MAX ? 0 : DecimalScaling.pairOfDigits(digits);
  }

  /** Whether all values are integers that pair 0 can represent, so that no other pair is better. */
  static boolean areWhole(long[] bits, int count) {
    for (int i = 0; i < count; i++) {
      double value = Double.longBitsToDouble(bits[i]);
      if (!(Math.abs(value) < DecimalScaling.MAX_QUOTIENT) || Math.rint(value) != value) {
        return false;
      }
    }
    return true;
  }

  private int size(int count, int integerSize, MiniBlocks miniBlocks) {
    int size = 1 + (pair == 0 ? 0 : 1) + integerSize;
    if (hasResiduals) {
      size += miniBlocks.sizeBytes(residuals, 0, count, Form.ZIGZAG);
    }
    return size + exceptionsSize();
  }

  private void split(long[] bits, int count, int pair) {
    this.pair = pair;
    double power = DecimalScaling.power(pair);
    double inverseFactor = DecimalScaling.inverseFactor(pair);
    double factor = DecimalScaling.factor(pair);
    double inversePower = DecimalScaling.inversePower(pair);
    exceptionCount = 0;
    long anyResidual = 0;
    long previous = 0;
    for (int i = 0; i < count; i++) {
      double scaled = Double.longBitsToDouble(bits[i]) * power * inverseFactor;
      long quotient = previous;
      long residual = 0;
      if (Math.abs(scaled) < DecimalScaling.MAX_QUOTIENT) {
        quotient = DecimalScaling.round(scaled);
        residual = bits[i] - Double.doubleToRawLongBits(quotient * factor * inversePower);
      }
      if (!(Math.abs(scaled) < DecimalScaling.MAX_QUOTIENT) || isTooWide(residual)) {
        exceptionPositions[exceptionCount] = i;
        exceptionBits[exceptionCount++] = bits[i];
        quotient = previous;
        residual = 0;
      }
      previous = quotient;
      quotients[i] = quotient;
      residuals[i] = residual;
      anyResidual |= residual;
    }
    hasResiduals = anyResidual != 0;
    fillLeadingExceptions();
  }

  /** Gives leading exceptions the first regular value's integer, so that their deltas are 0. */
  private void fillLeadingExceptions() {
    int leading = 0;
    while (leading < exceptionCount && exceptionPositions[leading] == leading) {
      leading++;
    }
    if (leading < VectorEncoder.LENGTH) {
      for (int i = 0; i < leading; i++) {
        quotients[i] = quotients[leading];
      }
    }
  }

  private static boolean isTooWide(long residual) {
    return BitPacking.width(ZigZag.encode(residual)) > MAX_RESIDUAL_BITS;
  }

  /** Writes the encoding that the last plan chose, including the header byte. */
  void encode(int count, IntegerVector integers, MiniBlocks miniBlocks, ByteOutput out) {
    boolean isConstant = integers.scheme() == Scheme.CONST;
    out.u8(
        (isConstant ? Scheme.LINEAR : integers.scheme()).code()
            | (integers.hasFactor() ? Scheme.FACTOR_FLAG : 0)
            | (hasResiduals ? Scheme.RESIDUAL_FLAG : 0)
            | (exceptionCount > 0 ? Scheme.EXCEPTIONS_FLAG : 0)
            | (pair > 0 ? Scheme.DECIMAL_FLAG : 0));
    if (pair > 0) {
      out.u8(pair);
    }
    integers.encode(quotients, count, out);
    if (isConstant) {
      out.zigzag(0);
    }
    if (hasResiduals) {
      miniBlocks.encode(residuals, 0, count, Form.ZIGZAG, out);
    }
    if (exceptionCount > 0) {
      putExceptions(out);
    }
  }

  /**
   * Decodes the output of {@link #encode}, after the header byte, into {@code values[from, from +
   * count)}.
   *
   * @param scratch must have room for a mini-block
   */
  static void decode(ByteInput in, int header, long[] values, int from, int count, long[] scratch) {
    int pair = (header & Scheme.DECIMAL_FLAG) != 0 ? in.u8() : 0;
    boolean hasFactor = (header & Scheme.FACTOR_FLAG) != 0;
    IntegerVector.decodeDoubles(in, Scheme.ofHeader(header), hasFactor, pair, values, from, count);
    if ((header & Scheme.RESIDUAL_FLAG) != 0) {
      MiniBlocks.add(in, values, from, count, scratch);
    }
    if ((header & Scheme.EXCEPTIONS_FLAG) != 0) {
      getExceptions(in, values, from, count);
    }
  }

  private int exceptionsSize() {
    if (exceptionCount == 0) {
      return 0;
    }
    int size = ByteOutput.varintLength((long) exceptionCount << 1);
    for (int i = 0; i < exceptionCount; i++) {
      size += ByteOutput.varintLength(gap(i));
    }
    return size
        + Long.BYTES * (IntegerVector.allEqual(exceptionBits, exceptionCount) ? 1 : exceptionCount);
  }

  private void putExceptions(ByteOutput out) {
    boolean equal = IntegerVector.allEqual(exceptionBits, exceptionCount);
    out.varint((long) exceptionCount << 1 | (equal ? 1 : 0));
    for (int i = 0; i < exceptionCount; i++) {
      out.varint(gap(i));
    }
    for (int i = 0; i < (equal ? 1 : exceptionCount); i++) {
      out.u64(exceptionBits[i]);
    }
  }

  private static void getExceptions(ByteInput in, long[] values, int from, int count) {
    int header = in.size();
    int[] positions = new int[Objects.checkIndex(header >>> 1, count + 1)];
    int previous = -1;
    for (int i = 0; i < positions.length; i++) {
      previous += in.size() + 1;
      positions[i] = previous;
    }
    boolean equal = (header & 1) != 0;
    long shared = equal ? in.u64() : 0;
    for (int position : positions) {
      values[from + position] = equal ? shared : in.u64();
    }
  }

  private int gap(int exception) {
    int previous = exception == 0 ? -1 : exceptionPositions[exception - 1];
    return exceptionPositions[exception] - previous - 1;
  }

  /** The pairs that are cheapest on a sample. */
  int[] candidates(long[] bits, int count) {
    int sampled = takeSample(bits, count);
    Arrays.fill(candidateCosts, Long.MAX_VALUE);
    Arrays.fill(candidates, 0);
    for (int candidate = 0; candidate < DecimalScaling.PAIR_COUNT; candidate++) {
      long cost = sampleCost(sampled, candidate, candidateCosts[CANDIDATES - 1]);
      insert(candidate, cost);
    }
    return candidates;
  }

  private void insert(int candidate, long cost) {
    int index = CANDIDATES;
    while (index > 0 && cost < candidateCosts[index - 1]) {
      index--;
    }
    for (int i = CANDIDATES - 1; i > index; i--) {
      candidates[i] = candidates[i - 1];
      candidateCosts[i] = candidateCosts[i - 1];
    }
    if (index < CANDIDATES) {
      candidates[index] = candidate;
      candidateCosts[index] = cost;
    }
  }

  /** Samples runs of adjacent values from across the vector. */
  private int takeSample(long[] bits, int count) {
    if (count <= SAMPLE) {
      System.arraycopy(bits, 0, sample, 0, count);
      return count;
    }
    int runs = SAMPLE / SAMPLE_RUN;
    for (int run = 0; run < runs; run++) {
      int from = (int) ((long) run * (count - SAMPLE_RUN) / (runs - 1));
      System.arraycopy(bits, from, sample, run * SAMPLE_RUN, SAMPLE_RUN);
    }
    return SAMPLE;
  }

  private long sampleCost(int count, int candidate, long limit) {
    double power = DecimalScaling.power(candidate);
    double inverseFactor = DecimalScaling.inverseFactor(candidate);
    double factor = DecimalScaling.factor(candidate);
    double inversePower = DecimalScaling.inversePower(candidate);
    long cost = 0;
    long previous = 0;
    boolean isFirst = true;
    for (int i = 0; i < count && cost < limit; i++) {
      double scaled = Double.longBitsToDouble(sample[i]) * power * inverseFactor;
      if (!(Math.abs(scaled) < DecimalScaling.MAX_QUOTIENT)) {
        cost += EXCEPTION_BITS;
        continue;
      }
      long quotient = DecimalScaling.round(scaled);
      long residual = sample[i] - Double.doubleToRawLongBits(quotient * factor * inversePower);
      if (isTooWide(residual)) {
        cost += EXCEPTION_BITS;
        continue;
      }
      long step = isFirst ? 0 : quotient - previous;
      cost += BitPacking.width(ZigZag.encode(step)) + BitPacking.width(ZigZag.encode(residual));
      previous = quotient;
      isFirst = false;
    }
    return cost;
  }
}
