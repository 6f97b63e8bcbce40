package io.heliograph.storage.estimate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SampledSumTest {

  private static final int WEIGHT = 32;
  private static final int TRIALS = 400;

  @Test
  void rowsOfOneUnit_haveTheVarianceOfTheirSum() {
    SampledSum together = new SampledSum();
    SampledSum apart = new SampledSum();
    for (int span = 0; span < 30; span++) {
      together.add(7, 100, 1);
      apart.add(span, 100, 1);
    }

    assertThat(together.value()).isEqualTo(3_000).isEqualTo(apart.value());
    assertThat(together.variance()).isCloseTo(100 * 99 * 30 * 30, within(1e-3));
    assertThat(apart.variance()).isCloseTo(100 * 99 * 30, within(1e-3));
  }

  @Test
  void bounds_areThoseOfTheDocumentation() {
    EstimatedValue one = EstimatedValue.ofSum(100, 9_900, 99);
    EstimatedValue many = EstimatedValue.ofSum(40_000, 400 * 9_900, 99);

    assertThat(one.lower()).isCloseTo(1, within(0.5));
    assertThat(one.upper()).isCloseTo(552, within(1.0));
    assertThat(many.lower()).isCloseTo(36_200, within(50.0));
    assertThat(many.upper()).isCloseTo(44_100, within(50.0));
  }

  @Test
  void unsampledRows_areExact_andNegativeAmounts_haveNoBounds() {
    SampledSum sum = new SampledSum();
    sum.add(0, 1, 5);
    assertThat(sum.estimate(0)).isEqualTo(EstimatedValue.exact(5));

    sum.add(1, 2, -1);
    assertThat(sum.estimate(0))
        .isEqualTo(new EstimatedValue(3, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY));
  }

  /** The population has this many units, of 1 to 4 rows with log-normal values. */
  @ParameterizedTest
  @ValueSource(ints = {10, 100, 1_000})
  void intervalsOfMergedParts_containTheExactValue(int units) {
    SplittableRandom random = new SplittableRandom(units);
    int sums = 0;
    int means = 0;
    int sampled = 0;
    for (int trial = 0; trial < TRIALS; trial++) {
      SampledMean[] parts = {new SampledMean(), new SampledMean()};
      double sum = 0;
      double rows = 0;
      for (int unit = 0; unit < units; unit++) {
        boolean isSampled = random.nextInt(WEIGHT) == 0;
        double scale = Math.exp(random.nextGaussian());
        for (int row = 0; row <= unit % 4; row++, rows++) {
          double value = scale * random.nextDouble();
          sum += value;
          if (isSampled) {
            parts[unit % 2].add(unit, WEIGHT, value);
          }
        }
      }
      ByteOutput out = new ByteOutput(64);
      parts[1].encode(out);
      parts[0].merge(new ByteInput(Arrays.copyOf(out.array(), out.length())));
      if (parts[0].count().units() > 0) {
        sampled++;
        // The margin of a series, whose other steps have seen a unit with a sum of 5.
        sums += contains(parts[0].sum().estimate(5 * WEIGHT), sum);
        means += contains(parts[0].estimate(0, 0), sum / rows);
      }
    }

    assertThat(sums).isGreaterThan((int) (0.9 * sampled));
    assertThat(means).isGreaterThan((int) (0.9 * sampled));
  }

  private static int contains(EstimatedValue interval, double exact) {
    return interval.lower() <= exact && exact <= interval.upper() ? 1 : 0;
  }
}
