package io.heliograph.storage.estimate;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;

/**
 * The sum of an amount over sampled units, with its variance. A unit is whatever enters the sample
 * as a whole, such as a trace, and its weight is the inverse of its probability to do so.
 *
 * <p>Rows of one unit are not independent. A trace of weight 100 with 30 matching spans adds 3,000
 * to the sum, and 100 · 99 · 30² to the variance. Thirty traces with one span each add the same
 * sum, but a thirtieth of that variance. Confined to one thread.
 */
public final class SampledSum {

  public static final int SIZE_BYTES = 72;

  private long units;
  private double sum;
  private double variance;
  private double largest;
  private boolean hasNegative;

  /* The unit whose rows are being added, and its weighted amount so far. */
  private long unit = -1;
  private double unitSum;

  /**
   * Adds a row. The rows of a unit must follow each other.
   *
   * @param number identifies the unit; not negative
   */
  public void add(long number, double weight, double amount) {
    if (number != unit) {
      unit = number;
      unitSum = 0;
      units++;
    }
    double weighted = weight * amount;
    double unreadShare = 1 - 1 / weight;
    sum += weighted;
    variance += unreadShare * weighted * (2 * unitSum + weighted);
    unitSum += weighted;
    largest = Math.max(largest, unreadShare * unitSum);
    hasNegative |= amount < 0;
  }

  public void merge(SampledSum other) {
    units += other.units;
    sum += other.sum;
    variance += other.variance;
    largest = Math.max(largest, other.largest);
    hasNegative |= other.hasNegative;
  }

  public void encode(ByteOutput out) {
    out.varint(units);
    out.doubleBits(Double.doubleToRawLongBits(sum));
    out.doubleBits(Double.doubleToRawLongBits(variance));
    out.doubleBits(Double.doubleToRawLongBits(largest));
    out.u8(hasNegative ? 1 : 0);
  }

  /** Adds the output of {@link #encode}. */
  public void merge(ByteInput in) {
    units += in.varint();
    sum += Double.longBitsToDouble(in.doubleBits());
    variance += Double.longBitsToDouble(in.doubleBits());
    largest = Math.max(largest, Double.longBitsToDouble(in.doubleBits()));
    hasNegative |= in.u8() != 0;
  }

  /** The number of sampled units. */
  public long units() {
    return units;
  }

  public double value() {
    return sum;
  }

  public double variance() {
    return variance;
  }

  /** The weighted amount of the unit that was added last. */
  public double unitSum() {
    return unitSum;
  }

  /** The greatest unread amount that one unit stands for. */
  public double largest() {
    return largest;
  }

  /**
   * A sum with a negative or an infinite amount has no bounds.
   *
   * @param largestNearby the typical {@link #largest} of comparable sums, such as the other steps
   *     of a series. A sum of few units may have missed all heavy ones
   */
  public EstimatedValue estimate(double largestNearby) {
    return hasNegative || !Double.isFinite(variance)
        ? new EstimatedValue(sum, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY)
        : EstimatedValue.ofSum(sum, variance, Math.max(largest, largestNearby));
  }
}
