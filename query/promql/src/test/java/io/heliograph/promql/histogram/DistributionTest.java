package io.heliograph.promql.histogram;

import static io.heliograph.promql.histogram.HistogramLiteral.histogram;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DistributionTest {

  private static final Offset<Double> TINY = within(1e-9);
  private static final String POSITIVE =
      "{{count:12 sum:100 z_bucket:2 z_bucket_w:0.001 buckets:[2 3 0 1 4]}}";
  private static final String NEGATIVE =
      "{{count:12 sum:100 z_bucket:2 z_bucket_w:0.001 n_buckets:[2 3 0 1 4]}}";
  private static final String BOTH =
      "{{count:24 z_bucket:4 z_bucket_w:0.001 buckets:[2 3 0 1 4] n_buckets:[2 3 0 1 4]}}";
  private static final String CUSTOM =
      "{{schema:-53 count:7 custom_values:[5 10 20] buckets:[1 2 1 3]}}";
  private static final String CUSTOM_BELOW_ZERO =
      "{{schema:-53 count:4 custom_values:[-3 -1] buckets:[2 2]}}";

  @ParameterizedTest
  @CsvSource({
    "0, 0, -16, -16",
    "0.1, 0.0006, -12.996038341699768, -10.556063286183155",
    "0.5, 1.5874010519681994, -1.5874010519681996, 0",
    "0.9, 12.99603834169977, -0.0006, 10.556063286183155",
    "1, 16, 0, 16",
    "1.001, Infinity, Infinity, Infinity",
    "-0.1, -Infinity, -Infinity, -Infinity",
    "NaN, NaN, NaN, NaN"
  })
  void quantile_exponentialBuckets_isInterpolated(
      double q, double positive, double negative, double both) {
    assertThat(histogram(POSITIVE).quantile(q)).isCloseTo(positive, TINY);
    assertThat(histogram(NEGATIVE).quantile(q)).isCloseTo(negative, TINY);
    assertThat(histogram(BOTH).quantile(q)).isCloseTo(both, TINY);
  }

  @ParameterizedTest
  @CsvSource({"0, 0, -3", "0.25, 6.875, -3", "0.4999, 14.993, -3", "0.75, 20, -2", "1, 20, -1"})
  void quantile_customBuckets_isLinearAndEndsAtFiniteBounds(
      double q, double positive, double belowZero) {
    assertThat(histogram(CUSTOM).quantile(q)).isCloseTo(positive, TINY);
    assertThat(histogram(CUSTOM_BELOW_ZERO).quantile(q)).isCloseTo(belowZero, TINY);
  }

  /** The median lies anywhere between 1 and 8; the nearer end decides where it is found. */
  @Test
  void quantile_betweenDistantBuckets_isWhereTheSearchEnds() {
    FloatHistogram histogram = histogram("{{count:4 sum:4 buckets:[2 0 0 0 2]}}");

    assertThat(histogram.quantile(0.5)).isEqualTo(8);
    assertThat(histogram.quantile(Math.nextDown(0.5))).isCloseTo(1, TINY);
  }

  /** Sums of different samples may have more in their buckets than in their count. */
  @Test
  void estimates_countBelowThatOfBuckets_endAtTheCount() {
    FloatHistogram histogram = histogram("{{count:4 sum:4 buckets:[8]}}");

    assertThat(histogram.quantile(0.5)).isCloseTo(0.5 * Math.pow(2, 0.25), TINY);
    assertThat(histogram.fraction(0, 0.9)).isEqualTo(1);
  }

  @Test
  void estimates_thresholdInsideBucket_beginThere() {
    FloatHistogram histogram = histogram("{{count:4 z_bucket_w:0.75 buckets:[4]}}");

    assertThat(histogram.quantile(0)).isEqualTo(0.75);
    assertThat(histogram.fraction(0.5, 0.75)).isZero();
    assertThat(histogram.keepBelow(0.75).count()).isZero();
  }

  @Test
  void quantile_countAboveThatOfBuckets_isEndOfTheLastOneSearched() {
    FloatHistogram histogram = histogram("{{count:10 sum:4 buckets:[1 1]}}");

    assertThat(histogram.quantile(0.4)).isCloseTo(2, TINY);
    assertThat(histogram.quantile(0.6)).isCloseTo(1, TINY);
  }

  @Test
  void quantile_nanObservations_countAsGreatest() {
    FloatHistogram someNan = histogram("{{count:15 sum:NaN buckets:[12]}}");

    assertThat(someNan.hasNanObservations()).isTrue();
    assertThat(someNan.quantile(0.8)).isCloseTo(1, TINY);
    assertThat(someNan.quantile(0.4)).isCloseTo(Math.sqrt(0.5), TINY);
    assertThat(someNan.quantile(0.81)).isNaN();
    assertThat(histogram("{{count:3 sum:NaN}}").quantile(0)).isNaN();
  }

  @Test
  void hasNanObservations_oppositeInfinities_isFalse() {
    assertThat(histogram("{{count:2 sum:NaN buckets:[1] n_buckets:[1]}}").hasNanObservations())
        .isFalse();
    assertThat(histogram("{{count:3 sum:1 buckets:[2]}}").hasNanObservations()).isFalse();
  }

  @Test
  void estimates_noObservations_areNan() {
    for (String empty : new String[] {"{{}}", "{{schema:-53 custom_values:[-2 3]}}"}) {
      assertThat(histogram(empty).quantile(0.5)).isNaN();
      assertThat(histogram(empty).fraction(0, 8)).isNaN();
      assertThat(histogram(empty).average()).isNaN();
      assertThat(histogram(empty).variance()).isNaN();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "-Infinity, Infinity, 1, 1, 1",
    "0, Infinity, 1, 0, 0.5",
    "0, 0.0005, 0.08333333333333333, 0, 0.041666666666666664",
    "-0.0005, 0.0005, 0.08333333333333333, 0.08333333333333333, 0.08333333333333333",
    "1.5, 2, 0.10375937481971091, 0, 0.051879687409855414",
    "-6, -1.5, 0, 0.15250624987980724, 0.07625312493990362",
    "1, 8, 0.3333333333333333, 0, 0.16666666666666666",
    "42, 3, 0, 0, 0",
    "3, NaN, NaN, NaN, NaN"
  })
  void fraction_exponentialBuckets_isInterpolated(
      double lower, double upper, double positive, double negative, double both) {
    assertThat(histogram(POSITIVE).fraction(lower, upper)).isCloseTo(positive, TINY);
    assertThat(histogram(NEGATIVE).fraction(lower, upper)).isCloseTo(negative, TINY);
    assertThat(histogram(BOTH).fraction(lower, upper)).isCloseTo(both, TINY);
  }

  @Test
  void fraction_customBuckets_omitsCutUnboundedBuckets() {
    assertThat(histogram(CUSTOM).fraction(2.5, 7.5) * 7).isCloseTo(1.5, TINY);
    assertThat(histogram(CUSTOM).fraction(10, 30) * 7).isCloseTo(1, TINY);
    assertThat(histogram(CUSTOM).fraction(30, Double.POSITIVE_INFINITY) * 7).isCloseTo(3, TINY);
    assertThat(histogram(CUSTOM_BELOW_ZERO).fraction(-4, -2) * 4).isCloseTo(1, TINY);
    assertThat(histogram(CUSTOM_BELOW_ZERO).fraction(Double.NEGATIVE_INFINITY, -2) * 4)
        .isCloseTo(3, TINY);
  }

  @Test
  void fraction_zeroBucketWithoutWidth_isAboveZero() {
    FloatHistogram zeros = histogram("{{count:4 z_bucket:3 buckets:[1]}}");

    assertThat(zeros.fraction(Double.NEGATIVE_INFINITY, 0)).isZero();
    assertThat(zeros.fraction(0, Double.MIN_VALUE)).isEqualTo(0.75);
  }

  @Test
  void fraction_nanObservations_areInNoBucket() {
    FloatHistogram someNan = histogram("{{count:15 sum:NaN buckets:[12]}}");

    assertThat(someNan.fraction(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY))
        .isCloseTo(0.8, TINY);
    assertThat(someNan.fraction(Double.NEGATIVE_INFINITY, Math.sqrt(0.5))).isCloseTo(0.4, TINY);
  }

  @ParameterizedTest
  @CsvSource({
    "{{schema:2 count:4 sum:10 buckets:[1 0 0 0 1 0 0 1 1]}}, 1.163807968526718",
    "{{count:10 sum:-112946 n_buckets:[0 0 1 1 1 0 1 1 0 0 3 0 0 0 1 0 0 1]}}, 759352122.1939945",
    "{{schema:-53 count:20 sum:80 custom_values:[-.25 -.2 -.1 .3] buckets:[0 10 10]}}, 17.5365625",
    "{{count:7 sum:Inf buckets:[7]}}, Infinity",
    "{{count:7 sum:NaN buckets:[7]}}, NaN"
  })
  void variance_anyBuckets_usesTheirMidpoints(String literal, double expected) {
    FloatHistogram histogram = histogram(literal);

    assertThat(AlmostEqual.test(expected, histogram.variance())).isTrue();
    assertThat(AlmostEqual.test(Math.sqrt(expected), histogram.standardDeviation())).isTrue();
  }
}
