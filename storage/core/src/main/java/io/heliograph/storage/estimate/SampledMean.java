package io.heliograph.storage.estimate;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;

/**
 * The mean of a value over the rows of sampled units. It is the ratio of two {@link SampledSum}s,
 * whose errors mostly cancel: a sample with too many rows also has too large a sum. Confined to one
 * thread.
 */
public final class SampledMean {

  public static final int SIZE_BYTES = 32 + 2 * SampledSum.SIZE_BYTES;

  /** Fewer units say too little about the spread of the values. */
  private static final int UNITS_MIN = 5;

  private final SampledSum count = new SampledSum();
  private final SampledSum sum = new SampledSum();
  private double covariance;

  /** Adds a row, like {@link SampledSum#add(long, double, double)}. */
  public void add(long unit, double weight, double value) {
    add(unit, weight, 1, value);
  }

  /** Adds a row that counts as several rows with the same value. */
  public void add(long unit, double weight, double rows, double value) {
    count.add(unit, weight, rows);
    sum.add(unit, weight, rows * value);
    covariance += (weight - 1) * rows * (sum.unitSum() + (count.unitSum() - weight * rows) * value);
  }

  public void merge(SampledMean other) {
    count.merge(other.count);
    sum.merge(other.sum);
    covariance += other.covariance;
  }

  public void encode(ByteOutput out) {
    count.encode(out);
    sum.encode(out);
    out.doubleBits(Double.doubleToRawLongBits(covariance));
  }

  /** Adds the output of {@link #encode}. */
  public void merge(ByteInput in) {
    count.merge(in);
    sum.merge(in);
    covariance += Double.longBitsToDouble(in.doubleBits());
  }

  public SampledSum count() {
    return count;
  }

  public SampledSum sum() {
    return sum;
  }

  /**
   * The upper bound allows for an unseen unit with the largest sum, and the lower bound for one
   * with the most rows, all of them zero. See {@link SampledSum#estimate} for the parameters.
   */
  public EstimatedValue estimate(double largestCount, double largestSum) {
    double rows = count.value();
    double mean = sum.value() / rows;
    if (Double.isInfinite(sum.estimate(0).lower())) {
      return new EstimatedValue(mean, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
    }
    if (count.units() < UNITS_MIN) {
      return new EstimatedValue(mean, 0, Double.POSITIVE_INFINITY);
    }
    double residual = sum.variance() - 2 * mean * covariance + mean * mean * count.variance();
    EstimatedValue ratio =
        EstimatedValue.ofSum(
            mean,
            Math.max(0, residual) / (rows * rows),
            Math.max(sum.largest(), largestSum) / rows);
    double diluted = rows / (rows + Math.max(count.largest(), largestCount));
    return new EstimatedValue(mean, diluted * ratio.lower(), ratio.upper());
  }
}
