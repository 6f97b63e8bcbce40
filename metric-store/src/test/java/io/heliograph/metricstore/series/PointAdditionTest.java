package io.heliograph.metricstore.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.metricstore.series.PointShape.Presence;
import io.heliograph.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Points of equal times, of which some are shares. */
class PointAdditionTest {

  private static final int NO_RECORDED_VALUE = 1;

  @Test
  void numbers_thatAreShares_areAddedToEachOtherAndToTheExistingValue() {
    SeriesPoints.Builder points = new SeriesPoints.Builder(PointShape.NUMBER, 4);
    number(points, 1, Presence.INT, 1);
    number(points, 1, Presence.INT, 5);
    number(points, 1, Presence.INT | Presence.SHARE, 10);
    number(points, 1, Presence.INT | Presence.SHARE, 10);
    number(points, 2, Presence.INT | Presence.SHARE, 7);
    number(points, 2, Presence.DOUBLE | Presence.SHARE, Double.doubleToRawLongBits(0.5));
    number(points, 3, Presence.INT | Presence.SHARE, Long.MAX_VALUE);
    number(points, 3, Presence.INT | Presence.SHARE, 1);
    number(points, 4, Presence.INT, 1);
    number(points, 4, Presence.INT, 2);
    SeriesPoints sums = points.build();
    assertThat(sums.size()).isEqualTo(4);
    assertThat(sums.isInt(0)).isTrue();
    assertThat(sums.valueBits(0)).isEqualTo(25);
    assertThat(sums.value(1)).isEqualTo(7.5);
    assertThat(sums.isInt(2)).isFalse();
    assertThat(sums.value(2)).isEqualTo(0x1p63);
    assertThat(sums.value(3)).isEqualTo(2);
  }

  @Test
  void share_withoutValue_changesNothing() {
    SeriesPoints.Builder points = new SeriesPoints.Builder(PointShape.NUMBER, 4);
    points.point(1, 0, NO_RECORDED_VALUE).share();
    number(points, 1, Presence.INT | Presence.SHARE, 3);
    points.point(1, 0, NO_RECORDED_VALUE).share();
    SeriesPoints sums = points.build();
    assertThat(sums.size()).isEqualTo(1);
    assertThat(sums.flags(0)).isZero();
    assertThat(sums.value(0)).isEqualTo(3);
  }

  private static void number(SeriesPoints.Builder into, long time, int presence, long bits) {
    into.point(time, 0, 0).scalar(0, presence).scalar(1, bits);
  }

  @Test
  void histograms_ofDifferentBounds_keepThoseThatBothHave() {
    SeriesPoints.Builder points = new SeriesPoints.Builder(PointShape.HISTOGRAM, 4);
    histogram(points, Presence.SUM | Presence.MIN, new double[] {1, 2, 3}, 1, 2, 3, 4);
    histogram(points, Presence.SUM, new double[] {0.5, 2, 3, 9}, 10, 20, 30, 40, 50);
    SeriesPoints sums = points.build();
    assertThat(sums.boundaryBits(0)).isEqualTo(bits(2, 3));
    assertThat(sums.bucketCounts(0)).containsExactly(1 + 2 + 10 + 20, 3 + 30, 4 + 40 + 50);
    assertThat(sums.count(0)).isEqualTo(160);
    assertThat(sums.hasSum(0)).isTrue();
    assertThat(sums.sum(0)).isEqualTo(3);
    assertThat(sums.hasMin(0)).isFalse();
  }

  private static void histogram(
      SeriesPoints.Builder into, int presence, double[] bounds, long... counts) {
    long count = 0;
    for (long bucket : counts) {
      count += bucket;
    }
    into.point(1, 0, 0)
        .scalar(0, presence | Presence.SHARE)
        .scalar(1, count)
        .scalar(2, Double.doubleToRawLongBits(1.5))
        .list(0, bits(bounds))
        .list(1, counts);
  }

  private static long[] bits(double... values) {
    long[] bits = new long[values.length];
    for (int i = 0; i < bits.length; i++) {
      bits[i] = Double.doubleToRawLongBits(values[i]);
    }
    return bits;
  }

  /** The sum is the histogram of all observations together. */
  @Test
  void exponentialHistograms_ofAnyScales_areAddedWithoutLoss() {
    SplittableRandom random = Seeds.random("exponentialHistograms_ofAnyScales_areAddedWithoutLoss");
    for (int round = 0; round < 2_000; round++) {
      List<Double> all = new ArrayList<>();
      SeriesPoints.Builder points = new SeriesPoints.Builder(PointShape.EXPONENTIAL_HISTOGRAM, 4);
      for (int i = 2 + random.nextInt(3); i > 0; i--) {
        List<Double> exponents = observations(random);
        all.addAll(exponents);
        exponential(points, exponents, random.nextInt(-4, 8), random.nextInt(3));
      }
      requireObservations(points.build(), all);
    }
  }

  /** Logarithms to base 2, none of which is on a bound of any bucket. */
  private static List<Double> observations(SplittableRandom random) {
    List<Double> exponents = new ArrayList<>();
    int around = random.nextInt(-30, 30);
    for (int i = random.nextInt(20); i > 0; i--) {
      exponents.add(around + (2 * random.nextInt(1 << 12) + 1) * 0x1p-10);
    }
    return exponents;
  }

  private static void exponential(
      SeriesPoints.Builder into, List<Double> exponents, int scale, int zeroWidth) {
    double threshold = zeroWidth * 0x1p-20;
    TreeMap<Integer, Long> buckets = new TreeMap<>();
    long zeros = 0;
    for (double exponent : exponents) {
      if (Math.pow(2, exponent) <= threshold) {
        zeros++;
      } else {
        buckets.merge(index(exponent, scale), 1L, Long::sum);
      }
    }
    int offset = buckets.isEmpty() ? 3 : buckets.firstKey();
    long[] counts = new long[buckets.isEmpty() ? 0 : buckets.lastKey() - offset + 1];
    buckets.forEach((index, count) -> counts[index - offset] = count);
    into.point(1, 0, 0)
        .scalar(0, Presence.POSITIVE | Presence.SHARE)
        .scalar(1, exponents.size())
        .scalar(5, scale)
        .scalar(6, zeros)
        .scalar(7, Double.doubleToRawLongBits(threshold))
        .scalar(8, offset)
        .list(0, counts);
  }

  private static int index(double exponent, int scale) {
    return (int) Math.ceil(Math.scalb(exponent, scale)) - 1;
  }

  private static void requireObservations(SeriesPoints sum, List<Double> exponents) {
    assertThat(sum.size()).isEqualTo(1);
    assertThat(sum.count(0)).isEqualTo(exponents.size());
    TreeMap<Integer, Long> expected = new TreeMap<>();
    long zeros = 0;
    for (double exponent : exponents) {
      if (Math.pow(2, exponent) <= sum.zeroThreshold(0)) {
        zeros++;
      } else {
        expected.merge(index(exponent, sum.scale(0)), 1L, Long::sum);
      }
    }
    TreeMap<Integer, Long> found = new TreeMap<>();
    long[] counts = sum.positiveCounts(0);
    for (int i = 0; i < counts.length; i++) {
      if (counts[i] > 0) {
        found.put(sum.positiveOffset(0) + i, counts[i]);
      }
    }
    assertThat(found).isEqualTo(expected);
    assertThat(sum.zeroCount(0)).isEqualTo(zeros);
    assertThat(counts.length).isLessThanOrEqualTo(16_384);
  }
}
