package io.heliograph.promql.histogram;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.function.DoubleUnaryOperator;

/**
 * A native histogram. Counts are doubles, because rates and averages are fractional. Leading and
 * trailing empty buckets are not stored, so equal contents make equal histograms and no operation
 * needs a compaction step. {@link HistogramSum} adds and subtracts. Immutable.
 *
 * @param schema the bucket boundaries
 * @param zero the bucket around zero; {@link ZeroBucket#NONE} with a custom schema
 * @param negative buckets below zero, from zero outwards; empty with a custom schema
 * @param positive buckets above zero, or all buckets of a custom schema
 * @param count number of observations, including NaN observations, which are in no bucket
 * @param sum sum of the observations
 * @param resetHint relation to the previous sample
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
          "unexpected negative or zero buckets: " + negative + ", " + zero);
    }
  }

  private static void requireWithin(BucketSchema schema, BucketCounts counts) {
    if (!counts.isWithin(schema.firstIndex(), schema.lastIndex())) {
      throw new IllegalArgumentException(
          "invalid bucket indexes: %d to %d (expected: %d to %d)"
              .formatted(
                  counts.first(), counts.end() - 1L, schema.firstIndex(), schema.lastIndex()));
    }
  }

  /** The approximate memory used. */
  public long sizeBytes() {
    return 200 + 8L * (negative.end() - negative.first() + positive.end() - positive.first());
  }

  /** This histogram with another hint. */
  public FloatHistogram withResetHint(CounterResetHint hint) {
    return new FloatHistogram(schema, zero, negative, positive, count, sum, hint);
  }

  /** Whether both have custom buckets or both have exponential ones, which addition requires. */
  public boolean isCompatibleWith(FloatHistogram other) {
    return schema.isCustom() == other.schema.isCustom();
  }

  /** Whether both are equal, ignoring reset hints: PromQL's {@code ==}. */
  public boolean equalsIgnoringHints(FloatHistogram other) {
    return equals(other.withResetHint(resetHint));
  }

  /** Multiplies all counts and the sum. A negative factor turns a counter into a gauge. */
  public FloatHistogram times(double factor) {
    return scaled(value -> value * factor, factor < 0);
  }

  /**
   * Divides all counts and the sum. Division by zero removes all buckets except the zero bucket.
   */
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

  /** Raises each bucket, and the sum, to that of another histogram with the same schema. */
  public FloatHistogram atLeast(FloatHistogram other) {
    if (!schema.equals(other.schema) || !isResetSince(other)) {
      return this;
    }
    BucketCounts below = negative.atLeast(other.negative);
    BucketCounts above = positive.atLeast(other.positive);
    ZeroBucket around = zero.count() < other.zero.count() ? other.zero : zero;
    double all = below.sumUpTo(below.end()) + around.count() + above.sumUpTo(above.end());
    return new FloatHistogram(
        schema, around, below, above, all, Math.max(sum, other.sum), resetHint);
  }

  private FloatHistogram withBuckets(BucketCounts newNegative, BucketCounts newPositive) {
    return new FloatHistogram(schema, zero, newNegative, newPositive, count, sum, resetHint);
  }

  /**
   * This histogram at a coarser resolution.
   *
   * @param coarser an exponential schema with a lower number, or a subset of this histogram's
   *     custom bounds
   */
  public FloatHistogram reducedTo(BucketSchema coarser) {
    if (schema.equals(coarser)) {
      return this;
    }
    if (schema.isCustom() != coarser.isCustom() || !schema.commonWith(coarser).equals(coarser)) {
      throw new IllegalArgumentException(
          "cannot increase histogram resolution from " + schema + " to " + coarser);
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
   * Widens the zero bucket to at least {@code threshold}. If the threshold is inside a populated
   * bucket, that whole bucket is absorbed, because it cannot be split.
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
      // The query treats the series as a counter, even if it is a gauge.
      case UNKNOWN, GAUGE -> CounterResets.hasDecreased(previous, this);
    };
  }

  /** The populated buckets in ascending order, clipped so as not to overlap the zero bucket. */
  public List<Bucket> buckets() {
    return new BucketSequence(this).inUse();
  }

  /** Average observation. */
  public double average() {
    return sum / count;
  }

  /** Estimates the variance, assuming that each observation is in the middle of its bucket. */
  public double variance() {
    return new Distribution(this).variance();
  }

  /** Square root of the {@link #variance}. */
  public double standardDeviation() {
    return Math.sqrt(variance());
  }

  /**
   * Estimates the {@code q}-quantile. The result is infinite if {@code q} is outside 0 to 1, and
   * NaN if there are no observations or the quantile falls among the NaN observations.
   */
  public double quantile(double q) {
    return new Distribution(this).quantile(q);
  }

  /** See {@link OuterBuckets}. Exponential buckets always resolve a quantile. */
  public boolean isUnresolved(double q) {
    if (!schema.isCustom()) {
      return false;
    }
    int lowest = schema.upperBound(0) == 0 ? 1 : 0;
    return OuterBuckets.dominate(
        q, count, lowest == 0 ? 0 : countAt(0), countAt(lowest), countAt(schema.lastIndex()));
  }

  private double countAt(int index) {
    return index >= positive.first() && index < positive.end() ? positive.at(index) : 0;
  }

  /** Estimates the fraction of observations between two values; NaN for an empty histogram. */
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
