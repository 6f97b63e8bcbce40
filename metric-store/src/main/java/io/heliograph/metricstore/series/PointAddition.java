package io.heliograph.metricstore.series;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.series.PointShape.Presence;

/**
 * Sums points of one series and timestamp that are shares of one value, such as the deltas of
 * several attribute sets. Summaries are not supported, because quantiles cannot be summed. Confined
 * to one thread.
 */
final class PointAddition {

  private static final int NO_RECORDED_VALUE = 1;
  private static final int VALUE = Presence.DOUBLE | Presence.INT;
  private static final int EXTREMES = Presence.MIN | Presence.MAX;

  private final PointShape shape;
  private final long time;
  private long start;
  private int flags;
  private final long[] scalars;
  private final long[][] lists;
  private final ByteOutput exemplars = new ByteOutput(64);

  /** Starts the sum with a point. */
  PointAddition(SeriesPoints points, int point) {
    shape = points.shape();
    time = points.timeUnixNanos(point);
    scalars = new long[shape.scalarCount()];
    lists = new long[shape.lists().size()][];
    replaceWith(points, point);
  }

  /** Replaces the sum with a point. */
  private void replaceWith(SeriesPoints points, int point) {
    start = points.startUnixNanos(point);
    copyValue(points, point);
    exemplars.clear();
    exemplars.bytes(points.exemplars(point));
  }

  /** Adds a later point with the same timestamp. If neither is a share, it replaces the sum. */
  void next(SeriesPoints points, int point) {
    if (((scalars[0] | points.scalar(0, point)) & Presence.SHARE) == 0) {
      replaceWith(points, point);
      return;
    }
    start = earlier(start, points.startUnixNanos(point));
    exemplars.bytes(points.exemplars(point));
    if (!isEmpty(points, point)) {
      if ((flags & NO_RECORDED_VALUE) != 0) {
        copyValue(points, point);
      } else {
        add(points, point);
      }
    }
    scalars[0] |= Presence.SHARE;
  }

  /** The earlier start time; 0 means unset. */
  private static long earlier(long a, long b) {
    return a == 0 || b == 0 ? a | b : Math.min(a, b);
  }

  private static boolean isEmpty(SeriesPoints points, int point) {
    return (points.flags(point) & NO_RECORDED_VALUE) != 0;
  }

  private void copyValue(SeriesPoints points, int point) {
    flags = points.flags(point);
    for (int i = 0; i < scalars.length; i++) {
      scalars[i] = points.scalar(i, point);
    }
    for (int i = 0; i < lists.length; i++) {
      lists[i] = points.list(i, point);
    }
  }

  private void add(SeriesPoints points, int point) {
    switch (shape) {
      case NUMBER -> addNumber(points, point);
      case HISTOGRAM -> {
        addTotals(points, point);
        addBuckets(points, point);
      }
      case EXPONENTIAL_HISTOGRAM -> {
        addTotals(points, point);
        addExponentialBuckets(points, point);
      }
      case SUMMARY -> throw new IllegalStateException("summary points cannot be added");
    }
  }

  private void addNumber(SeriesPoints points, int point) {
    boolean areInts = ((scalars[0] | points.scalar(0, point)) & VALUE) == Presence.INT;
    long a = scalars[1];
    long b = points.valueBits(point);
    if (areInts && !overflows(a, b)) {
      scalars[1] = a + b;
      return;
    }
    double sum = number(scalars[0], a) + number(points.scalar(0, point), b);
    scalars[0] = Presence.DOUBLE;
    scalars[1] = Double.doubleToRawLongBits(sum);
  }

  private static boolean overflows(long a, long b) {
    return ((a ^ (a + b)) & (b ^ (a + b))) < 0;
  }

  private static double number(long presence, long bits) {
    return (presence & Presence.INT) != 0 ? (double) bits : Double.longBitsToDouble(bits);
  }

  /** Adds count, sum, min and max. A value that either point lacks is absent from the result. */
  private void addTotals(SeriesPoints points, int point) {
    long presentInBoth = scalars[0] & points.scalar(0, point);
    scalars[1] += points.count(point);
    scalars[2] =
        (presentInBoth & Presence.SUM) == 0 ? 0 : bits(number(scalars[2]) + points.sum(point));
    scalars[3] =
        (presentInBoth & Presence.MIN) == 0
            ? 0
            : bits(Math.min(number(scalars[3]), points.min(point)));
    scalars[4] =
        (presentInBoth & Presence.MAX) == 0
            ? 0
            : bits(Math.max(number(scalars[4]), points.max(point)));
    long sides = (scalars[0] | points.scalar(0, point)) & (Presence.POSITIVE | Presence.NEGATIVE);
    scalars[0] = (presentInBoth & (Presence.SUM | EXTREMES)) | sides;
  }

  private static double number(long bits) {
    return Double.longBitsToDouble(bits);
  }

  private static long bits(double number) {
    return Double.doubleToRawLongBits(number);
  }

  private void addBuckets(SeriesPoints points, int point) {
    ExplicitBuckets sum =
        new ExplicitBuckets(lists[0], lists[1])
            .plus(new ExplicitBuckets(points.boundaryBits(point), points.bucketCounts(point)));
    lists[0] = sum.bounds();
    lists[1] = sum.counts();
  }

  private void addExponentialBuckets(SeriesPoints points, int point) {
    ExponentialBuckets positive = sumOfSide(0, points, point);
    ExponentialBuckets negative = sumOfSide(1, points, point);
    int scale = Math.min(positive.scale(), negative.scale());
    scalars[5] = scale;
    scalars[6] += points.zeroCount(point);
    addZeroThreshold(points.zeroThreshold(point), positive.atScale(scale), negative.atScale(scale));
  }

  private ExponentialBuckets sumOfSide(int side, SeriesPoints points, int point) {
    return new ExponentialBuckets((int) scalars[5], (int) scalars[8 + side], lists[side])
        .plus(
            new ExponentialBuckets(
                points.scale(point),
                (int) points.scalar(8 + side, point),
                points.list(side, point)));
  }

  /** Moves the counts that a wider zero bucket absorbs out of the regular buckets. */
  private void addZeroThreshold(
      double other, ExponentialBuckets positive, ExponentialBuckets negative) {
    double threshold = number(scalars[7]);
    if (threshold == other) {
      putBuckets(positive, negative);
      return;
    }
    double greater = Math.max(threshold, other);
    double common = Math.max(positive.thresholdFrom(greater), negative.thresholdFrom(greater));
    scalars[6] += positive.countBelow(common) + negative.countBelow(common);
    scalars[7] = bits(common);
    putBuckets(positive.above(common), negative.above(common));
  }

  private void putBuckets(ExponentialBuckets positive, ExponentialBuckets negative) {
    scalars[8] = positive.offset();
    scalars[9] = negative.offset();
    lists[0] = positive.counts();
    lists[1] = negative.counts();
  }

  /** Appends the sum. */
  void appendTo(SeriesPoints.Builder into) {
    into.point(time, start, flags);
    for (int i = 0; i < scalars.length; i++) {
      into.scalar(i, scalars[i]);
    }
    for (int i = 0; i < lists.length; i++) {
      into.list(i, lists[i]);
    }
    into.exemplars(exemplars.toByteArray());
  }
}
