package io.heliograph.promql.histogram;

import static io.heliograph.promql.histogram.HistogramLiteral.histogram;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistogramSumTest {

  private static HistogramSum sum(String... literals) {
    List<FloatHistogram> histograms = Stream.of(literals).map(HistogramLiteral::histogram).toList();
    HistogramSum sum = new HistogramSum(histograms.getFirst());
    histograms.stream().skip(1).forEach(sum::add);
    return sum;
  }

  @Test
  void add_disjointBuckets_unitesThem() {
    assertThat(
            sum("{{count:4 sum:5 buckets:[1 2 1]}}", "{{count:2 sum:40 offset:4 buckets:[2]}}")
                .total())
        .isEqualTo(histogram("{{count:6 sum:45 buckets:[1 2 1 0 2]}}"));
    assertThat(sum("{{buckets:[1]}}", "{{offset:-3 buckets:[2 3]}}", "{{n_buckets:[4]}}").total())
        .isEqualTo(histogram("{{offset:-3 buckets:[2 3 0 1] n_buckets:[4]}}"));
  }

  @Test
  void add_differentSchemas_takesTheCoarser() {
    String coarse = "{{schema:-1 sum:4 count:1 offset:1 buckets:[1]}}";
    String fine = "{{schema:0 sum:4 count:4 offset:1 buckets:[2 2]}}";
    FloatHistogram expected = histogram("{{schema:-1 count:5 sum:8 offset:1 buckets:[5]}}");

    assertThat(sum(coarse, fine).total()).isEqualTo(expected);
    assertThat(sum(fine, coarse).total()).isEqualTo(expected);
  }

  @Test
  void add_widerZeroBucket_absorbsCoveredBuckets() {
    String narrow = "{{count:9 z_bucket:1 z_bucket_w:0.25 buckets:[1 2 3] n_buckets:[2]}}";
    String wide = "{{count:7 z_bucket:7 z_bucket_w:1}}";
    FloatHistogram expected =
        histogram("{{count:16 z_bucket:11 z_bucket_w:1 offset:1 buckets:[2 3]}}");

    assertThat(sum(narrow, wide).total()).isEqualTo(expected);
    assertThat(sum(wide, narrow).total()).isEqualTo(expected);
  }

  /** A threshold of 0.75 lies inside the bucket from 0.5 to 1, which cannot be cut. */
  @Test
  void add_zeroBucketEndingInsideUsedBucket_growsToItsEnd() {
    String narrow = "{{z_bucket:1 n_buckets:[4] buckets:[0 2]}}";
    String wide = "{{z_bucket:7 z_bucket_w:0.75 buckets:[0 8]}}";
    FloatHistogram expected = histogram("{{z_bucket:12 z_bucket_w:1 offset:1 buckets:[10]}}");

    assertThat(sum(narrow, wide).total()).isEqualTo(expected);
    assertThat(sum(wide, narrow).total()).isEqualTo(expected);
    assertThat(sum("{{buckets:[0 2]}}", wide).total())
        .isEqualTo(histogram("{{z_bucket:7 z_bucket_w:0.75 offset:1 buckets:[10]}}"));
  }

  /** Counts that the zero bucket absorbed from the finer histogram must not be counted twice. */
  @Test
  void add_zeroBucketEndingInsideCoarserBucket_countsEachObservationOnce() {
    String fine = "{{schema:1 count:3 offset:1 buckets:[1 2]}}";
    String coarse = "{{schema:0 count:4 z_bucket:4 z_bucket_w:1.414213562373095}}";

    assertThat(sum(fine, coarse).total())
        .isEqualTo(
            histogram("{{count:7 z_bucket:5 z_bucket_w:1.414213562373095 offset:1 buckets:[2]}}"));
  }

  @Test
  void add_differentCustomBounds_keepsTheCommonOnes() {
    HistogramSum sum =
        sum(
            "{{schema:-53 count:15 custom_values:[2 4 6] buckets:[1 2 5 7]}}",
            "{{schema:-53 count:36 custom_values:[1 2 3 4 5 7] buckets:[1 2 3 4 5 6 15]}}");

    assertThat(sum.total())
        .isEqualTo(histogram("{{schema:-53 count:51 custom_values:[2 4] buckets:[4 9 38]}}"));
    assertThat(sum.hasReconciledBounds()).isTrue();
  }

  @Test
  void add_sameCustomBounds_reportsNothing() {
    String nhcb = "{{schema:-53 count:3 custom_values:[2 4] buckets:[1 1 1]}}";

    assertThat(sum(nhcb, nhcb).hasReconciledBounds()).isFalse();
    assertThat(sum("{{schema:1}}", "{{schema:2}}").hasReconciledBounds()).isFalse();
  }

  @Test
  void add_exponentialToCustom_isRejected() {
    HistogramSum sum = sum("{{}}");
    FloatHistogram custom = histogram("{{schema:-53}}");

    assertThat(sum.accepts(custom)).isFalse();
    assertThat(histogram("{{}}").isCompatibleWith(custom)).isFalse();
    assertThatThrownBy(() -> sum.add(custom)).hasMessageContaining("exponential schema 0");
  }

  @Test
  void subtract_largerHistogram_goesBelowZero() {
    HistogramSum difference = sum("{{count:41 sum:9 z_bucket:5 buckets:[1 3 1]}}");
    difference.subtract(histogram("{{schema:1 count:11 sum:4 z_bucket:3 buckets:[0 2 1 4]}}"));

    assertThat(difference.total())
        .isEqualTo(histogram("{{count:30 sum:5 z_bucket:2 buckets:[1 0 -3]}}"));
  }

  @ParameterizedTest
  @CsvSource({
    "not_reset, not_reset, NOT_RESET, false",
    "reset, reset, RESET, false",
    "gauge, not_reset, GAUGE, false",
    "reset, gauge, GAUGE, false",
    "unknown, not_reset, UNKNOWN, false",
    "reset, unknown, UNKNOWN, false",
    "reset, not_reset, UNKNOWN, true",
    "not_reset, reset, UNKNOWN, true"
  })
  void add_resetHints_areCombined(
      String first, String second, CounterResetHint expected, boolean isConflict) {
    HistogramSum sum =
        sum("{{counter_reset_hint:" + first + "}}", "{{counter_reset_hint:" + second + "}}");

    assertThat(sum.total().resetHint()).isEqualTo(expected);
    assertThat(sum.hasConflictingResets()).isEqualTo(isConflict);
  }

  @Test
  void add_conflictAroundGauge_isStillFound() {
    assertThat(
            sum(
                    "{{counter_reset_hint:reset}}",
                    "{{counter_reset_hint:gauge}}",
                    "{{counter_reset_hint:not_reset}}")
                .hasConflictingResets())
        .isTrue();
  }

  @Test
  void total_largeNumbersThatCancelOut_keepsSmallOnes() {
    HistogramSum sum =
        sum(
            "{{sum:5.3 buckets:[1]}}",
            "{{sum:1e100 buckets:[1e100]}}",
            "{{sum:1 buckets:[2]}}",
            "{{sum:-1e100 buckets:[-1e100]}}",
            "{{sum:2}}");

    assertThat(sum.total()).isEqualTo(histogram("{{sum:8.3 buckets:[3]}}"));
    assertThat(sum.average().sum()).isEqualTo(8.3 / 5);
  }

  /** Merging buckets to a coarser schema must not drop the compensation terms. */
  @Test
  void total_coarserSchemaAfterLargeNumbers_keepsSmallOnes() {
    HistogramSum sum =
        sum(
            "{{schema:1 offset:1 buckets:[1 5]}}",
            "{{schema:1 offset:1 buckets:[1e100]}}",
            "{{schema:0}}",
            "{{schema:1 offset:1 buckets:[-1e100]}}");

    assertThat(sum.total()).isEqualTo(histogram("{{schema:0 offset:1 buckets:[6]}}"));
  }

  @Test
  void total_zeroBucketWidenedAfterLargeNumbers_keepsSmallOnes() {
    HistogramSum sum =
        sum("{{buckets:[5]}}", "{{buckets:[1e100]}}", "{{z_bucket_w:1}}", "{{buckets:[-1e100]}}");

    assertThat(sum.total()).isEqualTo(histogram("{{z_bucket:5 z_bucket_w:1}}"));
  }

  @Test
  void add_bucketsAtBothEndsOfDoubles_keepsBoth() {
    HistogramSum sum =
        sum("{{schema:8 offset:-274944 buckets:[1]}}", "{{schema:8 offset:262145 buckets:[2]}}");

    assertThat(sum.total().buckets())
        .extracting(Bucket::upper)
        .containsExactly(Double.MIN_VALUE, Double.POSITIVE_INFINITY);
    assertThat(sum.add(histogram("{{schema:-4}}")).total())
        .isEqualTo(
            new HistogramSum(histogram("{{schema:-4 offset:-67 buckets:[1]}}"))
                .add(histogram("{{schema:-4 offset:65 buckets:[2]}}"))
                .total());
  }

  @Test
  void average_sumBeyondGreatestDouble_isFinite() {
    HistogramSum sum =
        sum("{{count:1.7976931348623157e+308 sum:1}}", "{{count:1e308 sum:2}}", "{{sum:3}}");

    assertThat(sum.total().count()).isEqualTo(Double.POSITIVE_INFINITY);
    HistogramLiteral expected = HistogramLiteral.parse("{{count:9.325643782874386e+307 sum:2}}");
    assertThat(AlmostEqual.test(expected, sum.average())).isTrue();
  }

  @Test
  void total_infiniteOrUndefinedCounts_arePreserved() {
    assertThat(sum("{{count:Inf sum:NaN}}", "{{count:1 sum:1}}").total())
        .isEqualTo(histogram("{{count:Inf sum:NaN}}"));
    assertThat(sum("{{sum:Inf}}", "{{sum:-Inf}}").total().sum()).isNaN();
  }
}
