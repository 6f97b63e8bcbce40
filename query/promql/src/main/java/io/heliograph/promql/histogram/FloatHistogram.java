package io.heliograph.promql.histogram;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.function.DoubleUnaryOperator;

/**
 * A native histogram: how many observations fell into each bucket, as doubles, since rates and
 * averages have fractions. Empty buckets are not kept, so that equal observations in equal buckets
 * make equal histograms, and no operation needs a compaction. {@link HistogramSum} adds and
 * subtracts. Immutable.
 *
 * @param schema where the buckets begin and end
 * @param zero the bucket around zero, {@link ZeroBucket#NONE} with a custom schema
 * @param negative buckets below zero, from zero outwards, none with a custom schema
 * @param positive buckets above zero, or all buckets of a custom schema
 * @param count number of observations, including NaN observations, which are in no bucket
 * @param sum sum of the observations
 * @param resetHint relation to the sample before
 */
public record FloatHistogram(
    BucketSchema schema,
    ZeroBucket zero,
    BucketCounts negative,
    BucketCounts positive,
    double count,
    double sum,
    CounterResetHint resetHint) {

  public FloatHistogram {
    requireNonNull(zero, "zero");
    requireNonNull(resetHint, "resetHint");
    requireWithin(schema, negative);
    requireWithin(schema, positive);
    if (schema.isCustom() && !(negative.isEmpty() && zero.equals(ZeroBucket.NONE))) {
      throw new IllegalArgumentException(
          "buckets below or around zero: " + negative + ", " + zero + " (expected: none)");
    }
  }

  private static void requireWithin(BucketSchema schema, BucketCounts counts) {
    if (!counts.isWithin(schema.firstIndex(), schema.lastIndex())) {
      throw new IllegalArgumentException(
          "bucket indexes: %d to %d (expected: %d to %d)"
              .formatted(
                  counts.first(), counts.end() - 1L, schema.firstIndex(), schema.lastIndex()));
    }
  }

  /** Its memory, roughly. */
  public long sizeBytes() {
    return 200 + 8L * (negative.end() - negative.first() + positive.end() - positive.first());
  }

  /** This histogram with another hint. */
  public FloatHistogram withResetHint(CounterResetHint hint) {
    return new FloatHistogram(schema, zero, negative, positive, count, sum, hint);
  }

  /** Whether both have custom buckets or both have exponential ones: others cannot be added. */
  public boolean isCompatibleWith(FloatHistogram other) {
    return schema.isCustom() == other.schema.isCustom();
  }

  /** Whether both hold the same, whatever their hints: PromQL's {@code ==}. */
  public boolean holdsSameAs(FloatHistogram other) {
    return equals(other.withResetHint(resetHint));
  }

  /** Every count and the sum times a factor. A negative one makes a gauge of a counter. */
  public FloatHistogram times(double factor) {
    return scaled(value -> value * factor, factor < 0);
  }

  /** Every count and the sum divided. Division by zero leaves no buckets but the one at zero. */
  public FloatHistogram dividedBy(double divisor) {
    FloatHistogram quotient = scaled(value -> value / divisor, divisor < 0);
    return divisor == 0 ? quotient.withBuckets(BucketCounts.NONE, BucketCounts.NONE) : quotient;
  }

  private FloatHistogram scaled(DoubleUnaryOperator scale, boolean isNegated) {
    return new FloatHistogram(
        schema,
        schema.isCustom()
            ? zero
            : new ZeroBucket(zero.threshold(), scale.applyAsDouble(zero.count())),
        negative.map(scale),
        positive.map(scale),
        scale.applyAsDouble(count),
        scale.applyAsDouble(sum),
        isNegated ? CounterResetHint.GAUGE : resetHint);
  }

  private FloatHistogram withBuckets(BucketCounts newNegative, BucketCounts newPositive) {
    return new FloatHistogram(schema, zero, newNegative, newPositive, count, sum, resetHint);
  }

  /**
   * This histogram at a coarser resolution.
   *
   * @param coarser an exponential schema with a lower number, or custom bounds all of which this
   *     histogram has
   */
  public FloatHistogram reducedTo(BucketSchema coarser) {
    if (schema.equals(coarser)) {
      return this;
    }
    if (schema.isCustom() != coarser.isCustom() || !schema.commonWith(coarser).equals(coarser)) {
      throw new IllegalArgumentException(schema + " to " + coarser + " (expected: coarser)");
    }
    var mapping = schema.mappingTo(coarser);
    return new FloatHistogram(
        coarser,
        zero,
        negative.regrouped(mapping),
        positive.regrouped(mapping),
        count,
        sum,
        resetHint);
  }

  /**
   * This histogram with a zero bucket that reaches at least to {@code threshold}. It reaches to the
   * end of the bucket around the threshold if that is in use, for a bucket cannot be cut.
   */
  FloatHistogram withZeroBucketTo(double threshold) {
    if (threshold <= zero.threshold()) {
      return this;
    }
    int last = schema.indexOf(threshold);
    boolean isInUse = positive.at(last) != 0 || negative.at(last) != 0;
    double covered = zero.count() + positive.sumUpTo(last) + negative.sumUpTo(last);
    ZeroBucket wider = new ZeroBucket(isInUse ? schema.upperBound(last) : threshold, covered);
    return new FloatHistogram(
        schema, wider, negative.after(last), positive.after(last), count, sum, resetHint);
  }

  /** Whether the counter was reset after {@code previous}, the sample before this one. */
  public boolean isResetSince(FloatHistogram previous) {
    return switch (resetHint) {
      case RESET -> true;
      case NOT_RESET -> false;
      // A gauge is treated as the counter that the query takes it for.
      case UNKNOWN, GAUGE -> CounterResets.isFallen(previous, this);
    };
  }

  /** The buckets in use in the order of their values, without what the zero bucket covers. */
  public List<Bucket> buckets() {
    return new BucketSequence(this).inUse();
  }

  /** Average observation. */
  public double average() {
    return sum / count;
  }

  /** Estimate of the variance, with each observation taken to be in the middle of its bucket. */
  public double variance() {
    return new Distribution(this).variance();
  }

  /** Square root of the {@link #variance}. */
  public double standardDeviation() {
    return Math.sqrt(variance());
  }

  /**
   * Estimate of the value that a share {@code q} of the observations does not exceed: infinite for
   * a {@code q} outside 0 to 1, NaN if there are no observations or it would lie among the NaN
   * observations.
   */
  public double quantile(double q) {
    return new Distribution(this).quantile(q);
  }

  /** Estimate of the share of observations between two values, NaN if there are none at all. */
  public double fraction(double lower, double upper) {
    return new Distribution(this).fraction(lower, upper);
  }

  /**
   * Whether there were observations of NaN. They count as greater than all others in a {@link
   * #quantile} and belong to no {@link #fraction}, which PromQL reports.
   */
  public boolean hasNanObservations() {
    return Double.isNaN(sum) && new Distribution(this).observationsInBuckets() < count;
  }

  /** The histogram without the observations above {@code limit}: PromQL's {@code </}. */
  public FloatHistogram keepBelow(double limit) {
    return new Trimming(this, limit, true).result();
  }

  /** The histogram without the observations below {@code limit}: PromQL's {@code >/}. */
  public FloatHistogram keepAbove(double limit) {
    return new Trimming(this, limit, false).result();
  }

  /** The text that Prometheus prints: {@code {count:3, sum:5, (1,2]:3}}. */
  @Override
  public String toString() {
    return new BucketSequence(this).text();
  }
}
