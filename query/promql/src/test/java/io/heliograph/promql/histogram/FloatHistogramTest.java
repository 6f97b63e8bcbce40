package io.heliograph.promql.histogram;

import static io.heliograph.promql.histogram.HistogramLiteral.histogram;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class FloatHistogramTest {

  private static final FloatHistogram BOTH_SIDES =
      histogram(
          "{{count:30 sum:33 z_bucket:3 z_bucket_w:0.001 buckets:[3 3 3] n_buckets:[6 6 6]}}");

  @Test
  void equals_emptyBucketsAround_isTheSame() {
    assertThat(histogram("{{offset:-2 buckets:[0 0 1 0 2 0]}}"))
        .isEqualTo(histogram("{{buckets:[1 0 2]}}"));
    assertThat(histogram("{{buckets:[0 0] n_buckets:[0]}}")).isEqualTo(histogram("{{offset:5}}"));
  }

  @Test
  void holdsSameAs_otherHint_isTrue() {
    FloatHistogram gauge = BOTH_SIDES.withResetHint(CounterResetHint.GAUGE);

    assertThat(BOTH_SIDES.equalsIgnoringHints(gauge)).isTrue();
    assertThat(BOTH_SIDES).isNotEqualTo(gauge);
    assertThat(BOTH_SIDES.equalsIgnoringHints(BOTH_SIDES.times(2))).isFalse();
  }

  @Test
  void times_factor_scalesEverythingButTheBounds() {
    assertThat(BOTH_SIDES.times(3))
        .isEqualTo(
            histogram(
                "{{count:90 sum:99 z_bucket:9 z_bucket_w:0.001 buckets:[9 9 9] n_buckets:[18 18"
                    + " 18]}}"));
    assertThat(BOTH_SIDES.times(0)).isEqualTo(histogram("{{z_bucket_w:0.001}}"));
  }

  @Test
  void times_negativeFactor_makesGauge() {
    FloatHistogram counter = histogram("{{count:2 buckets:[1 1] counter_reset_hint:not_reset}}");

    assertThat(counter.times(-1).resetHint()).isEqualTo(CounterResetHint.GAUGE);
    assertThat(counter.times(2).resetHint()).isEqualTo(CounterResetHint.NOT_RESET);
    assertThat(counter.dividedBy(-1).resetHint()).isEqualTo(CounterResetHint.GAUGE);
  }

  @Test
  void times_infinity_leavesEmptyBucketsEmpty() {
    assertThat(
            histogram("{{count:2 sum:2 buckets:[1 0 1]}}")
                .times(Double.POSITIVE_INFINITY)
                .positive())
        .isEqualTo(new BucketCounts(0, Double.POSITIVE_INFINITY, 0, Double.POSITIVE_INFINITY));
  }

  @Test
  void dividedBy_zero_leavesOnlyTheZeroBucket() {
    assertThat(BOTH_SIDES.dividedBy(0))
        .isEqualTo(histogram("{{count:Inf sum:Inf z_bucket:Inf z_bucket_w:0.001}}"));
    assertThat(BOTH_SIDES.times(0).dividedBy(0))
        .isEqualTo(histogram("{{count:NaN sum:NaN z_bucket:NaN z_bucket_w:0.001}}"));
    assertThat(histogram("{{schema:-53 count:1 buckets:[1]}}").dividedBy(0))
        .isEqualTo(histogram("{{schema:-53 count:Inf sum:NaN}}"));
  }

  @Test
  void reducedTo_coarserExponential_mergesNeighbours() {
    FloatHistogram fine =
        histogram("{{schema:1 offset:-3 buckets:[1 2 4 8 16 32] n_buckets:[1 2]}}");

    assertThat(fine.reducedTo(BucketSchema.exponential(0)))
        .isEqualTo(histogram("{{schema:0 offset:-1 buckets:[3 12 48] n_buckets:[1 2]}}"));
    assertThat(fine.reducedTo(BucketSchema.exponential(-4)))
        .isEqualTo(histogram("{{schema:-4 buckets:[15 48] n_buckets:[1 2]}}"));
  }

  @Test
  void reducedTo_fewerCustomBounds_mergesUpToTheNextOne() {
    FloatHistogram fine = histogram("{{schema:-53 custom_values:[1 2 3 4] buckets:[1 2 4 8 16]}}");

    assertThat(fine.reducedTo(BucketSchema.custom(2, 3)))
        .isEqualTo(histogram("{{schema:-53 custom_values:[2 3] buckets:[3 4 24]}}"));
  }

  @Test
  void reducedTo_finerOrForeignSchema_isRejected() {
    assertThatThrownBy(() -> BOTH_SIDES.reducedTo(BucketSchema.exponential(1)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> BOTH_SIDES.reducedTo(BucketSchema.custom(1)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() ->
            histogram("{{schema:-53 custom_values:[1]}}").reducedTo(BucketSchema.custom(1, 2)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void buckets_bothSides_riseWithoutEmptyOnes() {
    assertThat(
            histogram("{{z_bucket:5 z_bucket_w:0.25 buckets:[1 0 2] n_buckets:[3 4]}}").buckets())
        .containsExactly(
            new Bucket(-2, -1, true, false, 4),
            new Bucket(-1, -0.5, true, false, 3),
            new Bucket(-0.25, 0.25, true, true, 5),
            new Bucket(0.5, 1, false, true, 1),
            new Bucket(2, 4, false, true, 2));
  }

  @Test
  void buckets_thresholdInsideBuckets_cutsTheirBounds() {
    assertThat(histogram("{{z_bucket_w:0.75 buckets:[1 2] n_buckets:[3]}}").buckets())
        .containsExactly(
            new Bucket(-1, -0.75, true, false, 3),
            new Bucket(0.75, 1, false, true, 1),
            new Bucket(1, 2, false, true, 2));
  }

  @Test
  void toString_anyBuckets_isThatOfPrometheus() {
    assertThat(
            histogram(
                "{{schema:1 count:3493.3 sum:2349209.324 z_bucket:5.5 z_bucket_w:0.01 offset:-2"
                    + " buckets:[1 0 0 3.3 4.2 0.1] n_offset:3 n_buckets:[3.1 3 0 0 0 123400]}}"))
        .hasToString(
            "{count:3493.3, sum:2.349209324e+06, [-16,-11.31370849898476):123400,"
                + " [-4,-2.82842712474619):3, [-2.82842712474619,-2):3.1, [-0.01,0.01]:5.5,"
                + " (0.35355339059327373,0.5]:1, (1,1.414213562373095]:3.3,"
                + " (1.414213562373095,2]:4.2, (2,2.82842712474619]:0.1}");
    assertThat(histogram("{{schema:-53 count:7 sum:1 custom_values:[1 5] buckets:[1 0 6]}}"))
        .hasToString("{count:7, sum:1, [-Inf,1]:1, (5,+Inf]:6}");
  }

  @Test
  void construction_indexOutsideDoubleRange_isRejected() {
    assertThat(histogram("{{schema:8 offset:262145 buckets:[1]}}").buckets())
        .extracting(Bucket::upper)
        .containsExactly(Double.POSITIVE_INFINITY);
    assertThatThrownBy(() -> histogram("{{schema:8 offset:262146 buckets:[1]}}"))
        .hasMessageContaining("262146");
    assertThatThrownBy(() -> histogram("{{offset:2147483647 buckets:[1 1]}}"))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> histogram("{{schema:-53 custom_values:[1] buckets:[1 1 1]}}"))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void construction_customBucketsBelowZero_areRejected() {
    assertThatThrownBy(() -> histogram("{{schema:-53 custom_values:[1] n_buckets:[1]}}"))
        .hasMessageContaining("unexpected negative or zero buckets");
    assertThatThrownBy(() -> histogram("{{schema:-53 z_bucket:1}}"))
        .hasMessageContaining("unexpected negative or zero buckets");
    assertThatThrownBy(() -> histogram("{{z_bucket_w:-1}}")).hasMessageContaining("-1");
  }
}
