package io.heliograph.promql.histogram;

import static io.heliograph.promql.histogram.HistogramLiteral.histogram;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrimmingTest {

  private static final String BOTH =
      "{{sum:123.75 count:34 z_bucket:1 z_bucket_w:0.001 buckets:[2 4 8 16] n_buckets:[1 2]}}";
  private static final String CUSTOM =
      "{{schema:-53 sum:172.5 count:15 custom_values:[5 10 15 20] buckets:[1 6 4 3 1]}}";
  private static final String FROM_ZERO =
      "{{schema:-53 sum:33 count:101 custom_values:[5] buckets:[1 100]}}";
  private static final String BELOW_ZERO =
      "{{schema:-53 sum:33 count:101 custom_values:[-5] buckets:[1 100]}}";
  private static final String ONE_BUCKET = "{{schema:-53 sum:100 count:100 buckets:[100]}}";

  private static void assertBelow(String literal, double limit, String expected) {
    FloatHistogram actual = histogram(literal).keepBelow(limit);
    assertThat(AlmostEqual.test(HistogramLiteral.parse(expected), actual))
        .as("%s", actual)
        .isTrue();
  }

  private static void assertAbove(String literal, double limit, String expected) {
    FloatHistogram actual = histogram(literal).keepAbove(limit);
    assertThat(AlmostEqual.test(HistogramLiteral.parse(expected), actual))
        .as("%s", actual)
        .isTrue();
  }

  @Test
  void keepBelow_limitInsideExponentialBucket_cutsItExponentially() {
    assertBelow(
        BOTH,
        1.4142135624,
        "{{count:8 sum:0.2570938865989847 z_bucket:1 z_bucket_w:0.001 buckets:[2 2] n_buckets:[1"
            + " 2]}}");
    assertBelow(
        BOTH, -1, "{{count:2 sum:-2.8284271247461903 z_bucket_w:0.001 n_offset:1 n_buckets:[2]}}");
  }

  @Test
  void keepAbove_limitInsideExponentialBucket_cutsItExponentially() {
    assertAbove(
        BOTH,
        1.4142135624,
        "{{count:26 sum:116.50067065070982 z_bucket_w:0.001 buckets:[0 2 8 16]}}");
    assertAbove(
        BOTH,
        0,
        "{{sum:120.20840280171308 count:30.5 z_bucket:0.5 z_bucket_w:0.001 buckets:[2 4 8 16]}}");
  }

  @Test
  void trim_limitBeyondAllObservations_keepsAllOrNothing() {
    for (String literal : new String[] {BOTH, CUSTOM, FROM_ZERO, BELOW_ZERO, ONE_BUCKET}) {
      FloatHistogram histogram = histogram(literal);
      assertThat(histogram.keepBelow(Double.POSITIVE_INFINITY)).isSameAs(histogram);
      assertThat(histogram.keepAbove(Double.NEGATIVE_INFINITY)).isSameAs(histogram);
      assertThat(histogram.keepBelow(Double.NEGATIVE_INFINITY).buckets()).isEmpty();
      assertThat(histogram.keepAbove(Double.POSITIVE_INFINITY).count()).isZero();
    }
  }

  /** The zero bucket lies on the side where the other buckets are, or on both. */
  @Test
  void trim_limitInsideZeroBucket_cutsItOnTheSideInUse() {
    String positive = "{{sum:8 count:12 z_bucket:2 z_bucket_w:0.5 buckets:[10]}}";
    String alone = "{{count:5 z_bucket:5 z_bucket_w:0.1}}";

    assertBelow(positive, 0.1, "{{count:0.4 sum:0.02 z_bucket:0.4 z_bucket_w:0.5}}");
    assertBelow(positive, 0, "{{z_bucket_w:0.5}}");
    assertAbove(positive, 0, positive);
    assertBelow(alone, 0.05, "{{count:3.75 sum:-0.09375 z_bucket:3.75 z_bucket_w:0.1}}");
    assertAbove(alone, 0, "{{count:2.5 sum:0.125 z_bucket:2.5 z_bucket_w:0.1}}");
  }

  @Test
  void trim_limitInsideCustomBucket_cutsItLinearly() {
    assertBelow(
        CUSTOM,
        13,
        "{{schema:-53 count:9.4 sum:75.1 custom_values:[5 10 15 20] buckets:[1 6 2.4]}}");
    assertAbove(
        CUSTOM,
        13,
        "{{schema:-53 count:5.6 sum:94.9 custom_values:[5 10 15 20] offset:2 buckets:[1.6 3 1]}}");
  }

  @ParameterizedTest
  @CsvSource({
    // limit, then count and sum of what is left below and above
    "10, 1, 2.5, 100, 1000",
    "2, 0.4, 0.4, 100.6, 502.1",
    "0, 0, 0, 101, 33",
    "-10, 0, 0, 100, 500"
  })
  void trim_firstBucketFromZero_isCutThere(
      double limit, double countBelow, double sumBelow, double countAbove, double sumAbove) {
    assertTotals(FROM_ZERO, limit, countBelow, sumBelow, countAbove, sumAbove);
  }

  @ParameterizedTest
  @CsvSource({"10, 1, -5, 100, 1000", "-2, 1, -5, 100, -200", "-10, 1, -10, 100, -500"})
  void trim_bucketsOpenAcrossZero_areKeptOrDroppedWhole(
      double limit, double countBelow, double sumBelow, double countAbove, double sumAbove) {
    assertTotals(BELOW_ZERO, limit, countBelow, sumBelow, countAbove, sumAbove);
  }

  @Test
  void trim_onlyBucketWithoutAnyBound_isDropped() {
    assertTotals(ONE_BUCKET, 10, 0, 0, 0, 0);
  }

  private static void assertTotals(
      String literal,
      double limit,
      double countBelow,
      double sumBelow,
      double countAbove,
      double sumAbove) {
    FloatHistogram below = histogram(literal).keepBelow(limit);
    FloatHistogram above = histogram(literal).keepAbove(limit);
    assertThat(new double[] {below.count(), below.sum(), above.count(), above.sum()})
        .usingComparatorWithPrecision(1e-9)
        .containsExactly(countBelow, sumBelow, countAbove, sumAbove);
  }
}
