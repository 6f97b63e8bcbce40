package io.heliograph.alertingruntime.detection;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.ModelScore;
import io.heliograph.testkit.Seeds;
import java.util.SplittableRandom;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class ModelComparisonTest {

  private static final int TRIALS = 4_000;

  private static ModelScore score(double weeks, int confirmed, int noise) {
    return ModelScore.newBuilder()
        .setServiceWeeks(weeks)
        .setConfirmedCount(confirmed)
        .setNoiseCount(noise)
        .build();
  }

  @Test
  void verdict_needsMoreWeeks_whereIncidentsAreRare() {
    ModelComparison fresh = new ModelComparison(score(0, 0, 0), score(0, 0, 0));
    assertThat(fresh.serviceWeeksNeeded()).isCloseTo(18, Offset.offset(0.1));
    assertThat(fresh.isDecided()).isFalse();
    assertThat(fresh.isWorse()).isFalse();
    ModelComparison rare = new ModelComparison(score(99, 4, 5), score(99, 5, 4));
    assertThat(rare.serviceWeeksNeeded()).isCloseTo(180, Offset.offset(1.0));
    assertThat(rare.isDecided()).isFalse();
  }

  /** The formula's guarantee: it flags 5% of equivalent models and 80% of worse ones. */
  @Test
  void twiceAsManyFalseAlerts_areNoticed_andSeldomSeenWhereThereAreNone() {
    SplittableRandom random = Seeds.random("ComparisonTest");
    assertThat(rejected(random, 18, 18)).isBetween(0.03, 0.07);
    assertThat(rejected(random, 18, 36)).isBetween(0.75, 0.88);
  }

  private static double rejected(SplittableRandom random, double active, double candidate) {
    int worse = 0;
    for (int i = 0; i < TRIALS; i++) {
      ModelComparison comparison =
          new ModelComparison(
              score(18, 0, poisson(random, active)), score(18, 0, poisson(random, candidate)));
      worse += comparison.isWorse() ? 1 : 0;
    }
    return (double) worse / TRIALS;
  }

  private static int poisson(SplittableRandom random, double mean) {
    int count = -1;
    for (double left = mean; left > 0; count++) {
      left += Math.log(1 - random.nextDouble());
    }
    return count;
  }
}
