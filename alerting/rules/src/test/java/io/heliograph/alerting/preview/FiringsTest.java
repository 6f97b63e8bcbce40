package io.heliograph.alerting.preview;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.evaluation.AlertPhases;
import io.heliograph.alerting.preview.Firings.Firing;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FiringsTest {

  @Test
  void alert_firesWhenItHasHeldForLongEnough_untilTheResultIsGone() {
    Firings firings = new Firings(10, Duration.ofMillis(20));
    assertThat(firings.of(new long[] {10, 20, 40, 50, 60, 70, 100}))
        .containsExactly(new Firing(60, 80));
    assertThat(new Firings(10, Duration.ZERO).of(new long[] {10, 20, 40}))
        .containsExactly(new Firing(10, 30), new Firing(40, 50));
    assertThat(firings.of(new long[0])).isEmpty();
  }

  /** Live rule evaluation gives the same result. */
  @Test
  void firings_areThoseOfTheEvaluatedRule() {
    Random random = new Random(5);
    for (int round = 0; round < 200; round++) {
      Duration hold = Duration.ofMillis(random.nextInt(60));
      long[] results =
          LongStream.rangeClosed(1, 60)
              .filter(step -> random.nextInt(5) > 0)
              .map(step -> step * 10)
              .toArray();
      List<Firing> expected = AlertPhases.firings(results, 10, 70, hold);
      assertThat(new Firings(10, hold).of(results)).as("hold %s", hold).isEqualTo(expected);
    }
  }
}
