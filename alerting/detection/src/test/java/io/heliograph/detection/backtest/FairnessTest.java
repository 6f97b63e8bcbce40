package io.heliograph.detection.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.heliograph.detection.backtest.Quality.Traffic;
import io.heliograph.detection.calendar.BusinessCalendar;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Busy services must not be found out at the cost of false alerts of idle ones, nor vice versa. */
class FairnessTest {

  private static final long START = 1_796_601_600L;
  private static final int DAY = 86_400;

  private static final double[] CALLS_PER_SECOND = {0.3, 0.6, 3, 6, 30, 100};

  private static Map<Traffic, Quality.ServiceGroup> run(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Backtest backtest =
        new Backtest(
            seed, START + 3 * DAY, BusinessCalendar.UTC, List.of(DetectorSettings.STANDARD));
    for (long now = START; now < START + 10 * DAY; now += Step.SECONDS) {
      double ofDay = 1 + 0.5 * Math.sin(2 * Math.PI * (now - START) / DAY);
      List<Step.Counts> counts = new ArrayList<>();
      for (int i = 0; i < CALLS_PER_SECOND.length; i++) {
        long spans = count(random, CALLS_PER_SECOND[i] * Step.SECONDS * ofDay);
        long errors = Math.min(spans, count(random, 0.005 * spans));
        double logs = 3.0 * spans + 0.6 * Math.sqrt((double) spans) * random.nextGaussian();
        if (spans > 0) {
          Operation operation = new Operation("service " + i, "serve", "");
          counts.add(new Step.Counts(operation, spans, errors, logs));
        }
      }
      backtest.step(new Step(now, counts, List.of(), List.of()));
    }
    return backtest.qualities().getFirst().byTraffic();
  }

  /** By Poisson. */
  private static long count(SplittableRandom random, double mean) {
    if (mean > 50) {
      return Math.round(mean + Math.sqrt(mean) * random.nextGaussian());
    }
    double end = Math.exp(-mean);
    long count = 0;
    for (double chance = random.nextDouble(); chance > end; chance *= random.nextDouble()) {
      count++;
    }
    return count;
  }

  @Test
  @Tag("slow")
  void everyClassOfTraffic_hasFewFalseAlerts_andItsFaultsAreDetected() {
    Map<Traffic, Quality.ServiceGroup> groups = run(1);
    assertThat(groups).hasSize(3);
    assertThat(groups.values())
        .allSatisfy(group -> assertThat(group.falseAlertRate()).isLessThanOrEqualTo(1));
    assertThat(recall(groups, Traffic.BELOW_1)).isGreaterThan(0.4);
    assertThat(recall(groups, Traffic.BELOW_10)).isGreaterThan(0.7);
    assertThat(recall(groups, Traffic.ABOVE)).isGreaterThan(0.9);
  }

  private static double recall(Map<Traffic, Quality.ServiceGroup> groups, Traffic traffic) {
    return groups
        .getOrDefault(traffic, new Quality.ServiceGroup(Quality.Found.NONE, 0, 1))
        .found()
        .recall();
  }
}
