package io.heliograph.promql.histogram;

import io.heliograph.syntax.GoNumbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * All buckets of a histogram in ascending order, including empty ones in between. Counts can be
 * read by position without computing bounds. Immutable.
 */
final class BucketSequence {

  private final FloatHistogram histogram;
  private final int zeroPosition;

  BucketSequence(FloatHistogram histogram) {
    this.histogram = histogram;
    this.zeroPosition = histogram.negative().end() - histogram.negative().first();
  }

  int size() {
    return zeroPosition + 1 + histogram.positive().end() - histogram.positive().first();
  }

  double count(int position) {
    if (position == zeroPosition) {
      return histogram.zero().count();
    }
    return position < zeroPosition
        ? histogram.negative().at(negativeIndex(position))
        : histogram.positive().at(positiveIndex(position));
  }

  /** The bucket with the bounds of its schema, which the zero bucket may overlap. */
  Bucket bucket(int position) {
    if (position == zeroPosition) {
      double threshold = histogram.zero().threshold();
      return new Bucket(-threshold, threshold, true, true, histogram.zero().count());
    }
    return position < zeroPosition
        ? histogram.schema().bucket(negativeIndex(position), count(position)).mirrored()
        : histogram.schema().bucket(positiveIndex(position), count(position));
  }

  private int negativeIndex(int position) {
    return histogram.negative().end() - 1 - position;
  }

  private int positiveIndex(int position) {
    return histogram.positive().first() + position - zeroPosition - 1;
  }

  /**
   * The bucket with the bounds assumed for interpolation. For example, the lower bound is zero if
   * all other observations are positive, and vice versa.
   */
  Bucket assumed(int position) {
    Bucket bucket = bucket(position);
    boolean hasNegative = !histogram.negative().isEmpty();
    boolean hasPositive = !histogram.positive().isEmpty();
    if (position == zeroPosition && hasNegative != hasPositive) {
      return bucket.withBounds(hasNegative ? bucket.lower() : 0, hasPositive ? bucket.upper() : 0);
    }
    if (bucket.lower() == Double.NEGATIVE_INFINITY && bucket.upper() > 0) {
      return bucket.withBounds(0, bucket.upper());
    }
    return position == zeroPosition ? bucket : bucket.outside(histogram.zero().threshold());
  }

  /** The histogram with other counts, one for each position. */
  FloatHistogram withCounts(double[] counts, double count, double sum) {
    double[] negative = new double[zeroPosition];
    Arrays.setAll(negative, i -> counts[zeroPosition - 1 - i]);
    double[] positive = Arrays.copyOfRange(counts, zeroPosition + 1, counts.length);
    return new FloatHistogram(
        histogram.schema(),
        new ZeroBucket(histogram.zero().threshold(), counts[zeroPosition]),
        new BucketCounts(histogram.negative().first(), negative),
        new BucketCounts(histogram.positive().first(), positive),
        count,
        sum,
        histogram.resetHint());
  }

  List<Bucket> inUse() {
    List<Bucket> inUse = new ArrayList<>();
    for (int i = 0; i < size(); i++) {
      if (count(i) != 0) {
        inUse.add(bucket(i).outside(histogram.zero().threshold()));
      }
    }
    return inUse;
  }

  /** The histogram's text form, which is also a label value in {@code count_values}. */
  String text() {
    StringBuilder text = new StringBuilder("{count:" + GoNumbers.shortest(histogram.count()));
    text.append(", sum:").append(GoNumbers.shortest(histogram.sum()));
    for (int i = 0; i < size(); i++) {
      if (count(i) != 0) {
        Bucket bucket = bucket(i);
        text.append(bucket.lowerInclusive() ? ", [" : ", (");
        text.append(GoNumbers.shortest(bucket.lower()) + "," + GoNumbers.shortest(bucket.upper()));
        text.append(bucket.upperInclusive() ? "]:" : "):").append(GoNumbers.shortest(count(i)));
      }
    }
    return text.append('}').toString();
  }
}
