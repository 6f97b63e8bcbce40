package io.heliograph.logql.metric;

import com.carrotsearch.hppc.sorting.IndirectSort;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.logql.page.LinePositions;
import io.heliograph.logql.syntax.RangeAggregation;
import io.heliograph.storage.estimate.EstimatedValue;
import java.util.Arrays;
import java.util.LongSummaryStatistics;

/**
 * A quantile of the lines of a sample.
 *
 * <p>The share of all lines below the estimate is itself an estimate, and the bounds are the values
 * at the ends of its interval (Woodruff). With 400 lines of equal weight, the median lies between
 * their 45th and 55th percentiles. For their 99th percentile the interval ends above 100 %, so it
 * has no upper bound.
 */
final class SampledQuantile implements PartialAggregate {

  private double[] values = new double[2];
  private long[] weights = new long[2];
  private int size;

  @Override
  public PartialAggregate empty() {
    return new SampledQuantile();
  }

  @Override
  public void add(double value, long unixNanos, LinePositions positions, int row) {
    // NaN is first, as in an exact quantile.
    add(Double.isNaN(value) ? Double.NEGATIVE_INFINITY : value, positions.weight(row));
  }

  private void add(double value, long weight) {
    if (size == values.length) {
      values = Arrays.copyOf(values, size + size / 2);
      weights = Arrays.copyOf(weights, values.length);
    }
    values[size] = value;
    weights[size++] = weight;
  }

  @Override
  public void merge(PartialAggregate other) {
    SampledQuantile that = (SampledQuantile) other;
    for (int i = 0; i < that.size; i++) {
      add(that.values[i], that.weights[i]);
    }
  }

  @Override
  public double value(RangeAggregation aggregation, long endUnixNanos) {
    return estimate(aggregation, SampledTotal.Margin.NONE).value();
  }

  @Override
  public EstimatedValue estimate(RangeAggregation aggregation, SampledTotal.Margin margin) {
    double quantile = aggregation.parameter().orElseThrow();
    int[] order =
        IndirectSort.mergesort(0, size, (one, other) -> Double.compare(values[one], values[other]));
    LongSummaryStatistics all = Arrays.stream(weights, 0, size).summaryStatistics();
    double rank = quantile * all.getSum();
    double variance =
        Arrays.stream(weights, 0, size).mapToDouble(weight -> weight * (weight - 1.0)).sum();
    double error = 1.96 * Math.sqrt(quantile * (1 - quantile) * variance) + all.getMax();
    return new EstimatedValue(at(order, rank), at(order, rank - error), at(order, rank + error));
  }

  /** The value up to which the lines have a total weight; infinite beyond the sample. */
  private double at(int[] order, double rank) {
    long weight = 0;
    for (int i = 0; rank >= 0 && i < size; i++) {
      weight += weights[order[i]];
      if (weight >= rank) {
        return values[order[i]];
      }
    }
    return Math.copySign(Double.POSITIVE_INFINITY, rank);
  }

  @Override
  public void writeTo(ByteOutput out) {
    out.varint(size);
    for (int i = 0; i < size; i++) {
      out.doubleBits(Double.doubleToRawLongBits(values[i]));
      out.varint(weights[i]);
    }
  }

  @Override
  public int mergeFrom(ByteInput in) {
    int count = in.count();
    for (int i = 0; i < count; i++) {
      add(Double.longBitsToDouble(in.doubleBits()), in.varint());
    }
    return count;
  }

  @Override
  public int sizeBytes() {
    return 88;
  }

  /** Includes spare capacity and the copy that a window makes. */
  @Override
  public int lineBytes() {
    return 4 * Long.BYTES;
  }
}
