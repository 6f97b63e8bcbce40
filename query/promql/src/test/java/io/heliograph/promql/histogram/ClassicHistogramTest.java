package io.heliograph.promql.histogram;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClassicHistogramTest {

  private static final double INF = Double.POSITIVE_INFINITY;
  private static final Offset<Double> TINY = within(1e-9);

  private static final ClassicHistogram POSITIVE =
      classic(new double[] {0.1, 0.2, 1, INF}, 50, 70, 110, 120);
  private static final ClassicHistogram FROM_BELOW_ZERO =
      classic(new double[] {-0.2, -0.1, 0.3, INF}, 10, 20, 20, 30);

  private static ClassicHistogram classic(double[] upperBounds, double... cumulativeCounts) {
    return new ClassicHistogram(upperBounds, cumulativeCounts);
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, -0.2",
    "0.2, 0.048, -0.2",
    "0.5, 0.15, -0.15",
    "0.8, 0.72, 0.3",
    "1, 1, 0.3",
    "1.01, Infinity, Infinity",
    "-0.1, -Infinity, -Infinity",
    "NaN, NaN, NaN"
  })
  void quantile_risingCounts_isInterpolated(double q, double positive, double fromBelowZero) {
    assertThat(POSITIVE.quantile(q)).isCloseTo(positive, TINY);
    assertThat(FROM_BELOW_ZERO.quantile(q)).isCloseTo(fromBelowZero, TINY);
    assertThat(POSITIVE.repair()).isEmpty();
  }

  @Test
  void quantile_fallingCounts_usesRepairedOnes() {
    ClassicHistogram falling =
        classic(new double[] {0.1, 1, 10, 100, 1000, INF}, 20, 10, 50, 35, 90, 80);

    assertThat(falling.quantile(0.01)).isCloseTo(0.0045, TINY);
    assertThat(falling.quantile(0.5)).isCloseTo(8.5, TINY);
    assertThat(falling.quantile(0.99)).isCloseTo(979.75, TINY);
    assertThat(falling.repair()).contains(new MonotonicityRepair(1, INF, 15));
  }

  @Test
  void repair_roundingErrors_areNotReported() {
    ClassicHistogram rounded = classic(new double[] {1, 2, INF}, 1, 1 - 1e-15, 1 + 1e-15);

    assertThat(rounded.repair()).isEmpty();
    assertThat(rounded.quantile(1)).isEqualTo(1);
  }

  @Test
  void quantile_incompleteOrEmptyHistogram_isNan() {
    assertThat(classic(new double[] {1, 2}, 1, 2).quantile(0.5)).isNaN();
    assertThat(classic(new double[] {INF}, 2).quantile(0.5)).isNaN();
    assertThat(classic(new double[] {1, 2}, 2, 1).repair()).isEmpty();
    assertThat(classic(new double[] {1, INF}, 0, 0).quantile(0.5)).isNaN();
    assertThat(classic(new double[0]).quantile(0.5)).isNaN();
    assertThat(classic(new double[0]).fraction(0, 1)).isNaN();
  }

  @Test
  void quantile_equalBounds_addsTheirCounts() {
    ClassicHistogram twice = classic(new double[] {0.1, 0.2, 0.2, 0.2, INF, INF}, 1, 1, 1, 1, 2, 2);

    assertThat(twice.quantile(0.5)).isCloseTo(0.15, TINY);
  }

  @Test
  void fraction_valuesInsideBuckets_isInterpolated() {
    ClassicHistogram positive = classic(new double[] {1, 2, 3, INF}, 1, 3, 6, 100);
    ClassicHistogram negative = classic(new double[] {-3, -2, -1, INF}, 10, 12, 15, 100);

    assertThat(positive.fraction(0.5, 2)).isCloseTo(0.025, TINY);
    assertThat(positive.fraction(2, 5)).isCloseTo(0.03, TINY);
    assertThat(positive.fraction(400, INF)).isCloseTo(0.94, TINY);
    assertThat(negative.fraction(-4, -2)).isCloseTo(0.02, TINY);
    assertThat(negative.fraction(-INF, -1.5)).isCloseTo(0.135, TINY);
    assertThat(classic(new double[] {1, 2}, 1, 2).fraction(0, 1)).isNaN();
  }

  @Test
  void toNative_completeHistogram_hasCountsOfSingleBuckets() {
    assertThat(POSITIVE.toNative(120, 33))
        .isEqualTo(
            HistogramLiteral.histogram(
                "{{schema:-53 count:120 sum:33 custom_values:[0.1 0.2 1] buckets:[50 20 40 10]}}"));
  }

  @Test
  void toNative_noInfinityBucket_putsTheRemainderInIt() {
    ClassicHistogram incomplete = classic(new double[] {1, 2}, 3, 5);

    assertThat(incomplete.toNative(incomplete.count(), 0).positive())
        .isEqualTo(new BucketCounts(0, 3, 2));
    assertThat(incomplete.toNative(9, 0).positive()).isEqualTo(new BucketCounts(0, 3, 2, 4));
  }

  @Test
  void toNative_contradictingCounts_isRejected() {
    assertThatThrownBy(() -> POSITIVE.toNative(119, 0)).hasMessageContaining("119");
    assertThatThrownBy(() -> classic(new double[] {1, 2, INF}, 2, 1, 3).toNative(3, 0))
        .hasMessageContaining("[2.0, 1.0, 3.0]");
  }
}
