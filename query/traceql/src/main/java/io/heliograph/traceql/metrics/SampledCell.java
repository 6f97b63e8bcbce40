package io.heliograph.traceql.metrics;

import static java.lang.Double.NEGATIVE_INFINITY;
import static java.lang.Double.POSITIVE_INFINITY;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.estimate.EstimatedValue;
import io.heliograph.storage.estimate.SampledMean;
import io.heliograph.storage.estimate.SampledSum;
import io.heliograph.storage.table.Counts;
import io.heliograph.traceql.syntax.MetricExpr.Function;

/**
 * The sampled spans of one step of one series. Confined to one thread.
 *
 * <p>The interval of a quantile needs the variance of the number of spans above any bucket, and
 * that variance is a sum of squares per trace. Squares do not add up across buckets, but odd
 * numbers do: the spans of a trace come largest first, and add 1, 3, 5 and so on to their buckets.
 * If three of them are above some bucket, the buckets above it have received 1 + 3 + 5 = 3². A
 * histogram needs the variance of each single bucket, so it starts again at 1 in each.
 */
final class SampledCell {

  /** A series with fewer traces may have missed all ordinary ones, whose weights are greatest. */
  private static final int TYPICAL_UNITS = 10;

  private final Function function;
  private final SampledMean values = new SampledMean();
  private double min = POSITIVE_INFINITY;
  private double max = NEGATIVE_INFINITY;
  private long weightMax;

  /* By bucket: the estimated number of spans, and its variance. */
  final Counts counts;
  private final Counts variances;

  /* For a series: its steps, and the sums of their largest traces. */
  private int steps;
  private double largestCounts;
  private double largestSums;

  /* The bucket of the last span, and the weights of its trace's spans there. */
  private int lastBucket;
  private double bucketWeight;

  SampledCell(Function function, MemoryTracker memory) {
    memory.take(2L * SampledMean.SIZE_BYTES);
    this.function = function;
    this.counts = new Counts(memory::take);
    this.variances = new Counts(memory::take);
  }

  /**
   * @param weight the number of stored traces that the span's trace stands for
   * @param spans the number of spans that the stored span represents, if the query extrapolates
   */
  void add(long unit, long weight, long possibleWeight, double spans, double value) {
    long before = Math.round(count().value());
    values.add(unit, (double) weight, spans, value);
    min = Math.min(min, value);
    max = Math.max(max, value);
    weightMax = Math.max(weightMax, Math.round((possibleWeight - 1) * spans) + 1);
    boolean isQuantile = function == Function.QUANTILE;
    if (isQuantile || function == Function.HISTOGRAM) {
      int bucket = isQuantile ? Buckets.of(value) : Buckets.doubling(Buckets.of(value));
      double own = weight * spans;
      double traceWeight = count().unitSum();
      bucketWeight = own + (traceWeight > own && bucket == lastBucket ? bucketWeight : 0);
      lastBucket = bucket;
      // Rounding the total carries fractions over: three spans of 3.33 add 3, 4 and 3.
      counts.add(bucket, Math.round(count().value()) - before);
      variances.add(
          bucket,
          Math.round((weight - 1) * spans * (2 * (isQuantile ? traceWeight : bucketWeight) - own)));
    }
  }

  void merge(SampledCell other) {
    values.merge(other.values);
    counts.add(other.counts);
    variances.add(other.variances);
    include(other.min, other.max, other.weightMax);
  }

  /**
   * Adds a step to the cell that stands for its whole series. A step may have missed its largest
   * trace, so its margin is at least the mean largest trace of all steps. Their maximum would let
   * one huge trace widen every step.
   */
  void addStep(SampledCell step) {
    merge(step);
    steps++;
    largestCounts += step.count().largest();
    largestSums += step.values.sum().largest();
  }

  void encode(ByteOutput out) {
    values.encode(out);
    PartialCodec.write(counts, out);
    PartialCodec.write(variances, out);
    PartialCodec.write(min, out);
    PartialCodec.write(max, out);
    out.varint(weightMax);
  }

  void merge(ByteInput in) {
    values.merge(in);
    PartialCodec.addCounts(in, () -> counts);
    PartialCodec.addCounts(in, () -> variances);
    include(PartialCodec.readDouble(in), PartialCodec.readDouble(in), in.varint());
  }

  private void include(double least, double greatest, long weight) {
    min = Math.min(min, least);
    max = Math.max(max, greatest);
    weightMax = Math.max(weightMax, weight);
  }

  SampledSum count() {
    return values.count();
  }

  /** The margin for an unseen trace in a cell of this series. */
  private double margin(double largest, double perSpan) {
    return Math.max(largest, count().units() < TYPICAL_UNITS ? (weightMax - 1) * perSpan : 0);
  }

  /**
   * The value of a function without buckets.
   *
   * @param series has received all steps of the series
   */
  EstimatedValue estimate(SampledCell series) {
    double spans = series.margin(series.largestCounts / series.steps, 1);
    double sum = series.margin(series.largestSums / series.steps, series.max);
    return switch (function) {
      case MIN -> new EstimatedValue(min, NEGATIVE_INFINITY, min);
      case MAX -> new EstimatedValue(max, max, POSITIVE_INFINITY);
      case SUM -> values.sum().estimate(sum);
      case AVERAGE -> values.estimate(spans, sum);
      case COUNT, RATE, QUANTILE, HISTOGRAM -> count().estimate(spans);
    };
  }

  /** The count of a histogram's bucket; NaN if the sample has no span there. */
  EstimatedValue bucket(int doubling, SampledCell series) {
    long count = counts.at(doubling);
    return count == 0
        ? EstimatedValue.exact(Double.NaN)
        : spans(count, variances.at(doubling), doubling, series);
  }

  /**
   * A number of spans, with a margin for an unseen trace like those that the series has in a
   * bucket.
   */
  private EstimatedValue spans(long count, long variance, int bucket, SampledCell series) {
    double typical = Math.min(series.unitIn(bucket), series.largestCounts / series.steps);
    return EstimatedValue.ofSum(
        (double) count, (double) variance, series.margin(Math.max(unitIn(bucket), typical), 1));
  }

  /** The unread spans that the trace of a random span in a bucket stands for. */
  private double unitIn(int bucket) {
    return (double) variances.at(bucket) / counts.at(bucket);
  }

  /**
   * The bounds are the nearest bucket bounds that have certainly too many or too few spans above
   * them. The value is NaN if few traces make it merely the sample's maximum or minimum.
   */
  EstimatedValue quantile(Quantile quantile, SampledCell series) {
    long total = counts.total();
    long variance = variances.total();
    KeyRange found = Buckets.range(counts, quantile.rank(total));
    boolean isExtreme =
        quantile.share() < 0.5 ? found.below() == 0 : found.below() + found.count() == total;
    if (isExtreme && variance > 0 && count().units() < quantile.minValueCount()) {
      return EstimatedValue.exact(Double.NaN);
    }
    double share = quantile.share();
    double lower = NEGATIVE_INFINITY;
    double upper = POSITIVE_INFINITY;
    long count = 0;
    long varianceAbove = 0;

    for (int bucket = counts.to() - 1;
        bucket >= counts.from() && lower == NEGATIVE_INFINITY;
        bucket--) {
      if (counts.at(bucket) > 0) {
        EstimatedValue above = spans(count, varianceAbove, bucket, series);
        EstimatedValue below = spans(total - count, variance - varianceAbove, bucket, series);
        if (share * above.upper() < (1 - share) * below.lower()) {
          upper = Buckets.within(bucket, bucket < 0 ? 0 : 1);
        }
        count += counts.at(bucket);
        varianceAbove += variances.at(bucket);
        above = spans(count, varianceAbove, bucket, series);
        below = spans(total - count, variance - varianceAbove, bucket, series);
        if (share * above.lower() > (1 - share) * below.upper()) {
          lower = Buckets.within(bucket, bucket < 0 ? 1 : 0);
        }
      }
    }
    return new EstimatedValue(Buckets.quantile(counts, quantile), lower, upper);
  }
}
