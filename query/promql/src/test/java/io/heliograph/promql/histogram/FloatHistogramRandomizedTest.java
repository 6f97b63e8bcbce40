package io.heliograph.promql.histogram;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.heliograph.testkit.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class FloatHistogramRandomizedTest {

  private static final int ROUNDS = 2000;

  private final SplittableRandom random = Seeds.random("FloatHistogramRandomizedTest");

  private FloatHistogram nextHistogram() {
    return PlainHistogram.random(random).toFloatHistogram();
  }

  /** A pair, for the zero bucket that many histograms get depends on their order. */
  @Test
  void sum_ofTwo_equalsReference() {
    for (int i = 0; i < ROUNDS; i++) {
      PlainHistogram reference = PlainHistogram.random(random);
      PlainHistogram other = PlainHistogram.random(random);
      FloatHistogram first = reference.toFloatHistogram();
      FloatHistogram second = other.toFloatHistogram();
      reference.add(other);

      assertThat(new HistogramSum(first).add(second).total())
          .as("%s + %s", first, second)
          .isEqualTo(reference.toFloatHistogram());
    }
  }

  @Test
  void sum_ofMany_keepsEveryObservation() {
    for (int i = 0; i < ROUNDS; i++) {
      HistogramSum sum = new HistogramSum(nextHistogram());
      for (int n = random.nextInt(8); n > 0; n--) {
        sum.add(nextHistogram());
      }
      FloatHistogram total = sum.total();

      assertThat(total.buckets().stream().mapToDouble(Bucket::count).sum())
          .isEqualTo(total.count());
    }
  }

  @Test
  void subtraction_ofAnAddend_leavesTheRest() {
    for (int i = 0; i < ROUNDS; i++) {
      FloatHistogram added = nextHistogram();
      FloatHistogram sum = new HistogramSum(nextHistogram()).add(added).total();
      FloatHistogram rest = new HistogramSum(sum).subtract(added).total();

      assertThat(new HistogramSum(rest).add(added).total()).isEqualTo(sum);
      assertThat(sum.isResetSince(added)).isFalse();
      assertThat(rest.count() < sum.count() && rest.isResetSince(sum)).isEqualTo(added.count() > 0);
    }
  }

  @Test
  void buckets_ofAnyHistogram_riseWithoutOverlap() {
    for (int i = 0; i < ROUNDS; i++) {
      List<Bucket> buckets = nextHistogram().buckets();
      for (int b = 1; b < buckets.size(); b++) {
        assertThat(buckets.get(b).lower()).isGreaterThanOrEqualTo(buckets.get(b - 1).upper());
      }
    }
  }

  @Test
  void fraction_belowQuantile_isItsShare() {
    for (int i = 0; i < ROUNDS; i++) {
      FloatHistogram histogram = nextHistogram();
      double q = random.nextDouble();
      if (histogram.count() > 0) {
        double value = histogram.quantile(q);
        assertThat(histogram.fraction(Double.NEGATIVE_INFINITY, value))
            .as("%s below %s", histogram, value)
            .isCloseTo(q, within(1e-9));
      }
    }
  }

  @Test
  void trimming_anywhere_agreesWithFraction() {
    for (int i = 0; i < ROUNDS; i++) {
      FloatHistogram histogram = nextHistogram();
      double limit = random.nextDouble(-100, 100);
      if (histogram.count() > 0) {
        double below = histogram.fraction(Double.NEGATIVE_INFINITY, limit) * histogram.count();
        assertThat(histogram.keepBelow(limit).count()).isCloseTo(below, within(1e-9));
        assertThat(histogram.keepAbove(limit).count())
            .isCloseTo(histogram.count() - below, within(1e-9));
      }
    }
  }
}
