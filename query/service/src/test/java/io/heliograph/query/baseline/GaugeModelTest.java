package io.heliograph.query.baseline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;

class GaugeModelTest {

  /** A Monday, 00:00 UTC. */
  private static final long MONDAY = 1_796_601_600L;

  private static final int STEP = 300;
  private static final int DAY = 288;

  private final SplittableRandom random = new SplittableRandom(1);
  private final GaugeModel model = new GaugeModel(STEP);
  private long time = MONDAY;

  /** Advances by steps and counts the anomalous values. */
  private int follow(int steps, DoubleUnaryOperator valueOfDay) {
    int anomalies = 0;
    for (int i = 0; i < steps; i++) {
      double value = valueOfDay.applyAsDouble(time % 86_400 / 86_400.0);
      if (model.baseline(time).stream().anyMatch(range -> range.score(value) > 1)) {
        anomalies++;
      }
      model.learn(time, value);
      time += STEP;
    }
    return anomalies;
  }

  private double wave(double partOfDay) {
    return 100 + 40 * Math.sin(2 * Math.PI * partOfDay) + 3 * random.nextGaussian();
  }

  @Test
  void daily_pattern_is_learned_and_deviations_are_anomalous() {
    follow(7 * DAY, this::wave);
    assertThat(follow(7 * DAY, this::wave)).isLessThan(7);

    BaselineRange morning = model.baseline(time + 6 * 3_600).orElseThrow();
    BaselineRange evening = model.baseline(time + 18 * 3_600).orElseThrow();
    assertThat(morning.low()).isGreaterThan(evening.high());
    assertThat(morning.score(140)).isLessThan(1);
    assertThat(evening.score(140)).isGreaterThan(1);
  }

  @Test
  void new_level_is_anomalous_at_first_and_becomes_the_baseline_after_hours() {
    follow(7 * DAY, part -> 100 + random.nextGaussian());
    assertThat(follow(12, part -> 200 + random.nextGaussian())).isEqualTo(12);
    follow(DAY, part -> 200 + random.nextGaussian());
    assertThat(follow(DAY, part -> 200 + random.nextGaussian())).isZero();
  }

  @Test
  void fault_of_two_hours_does_not_hide_the_next_one() {
    for (int history : new int[] {5 * 12, 7 * DAY}) {
      follow(history, part -> 100 + random.nextGaussian());
      assertThat(follow(24, part -> 200)).isEqualTo(24);
      follow(DAY, part -> 100 + random.nextGaussian());
      assertThat(follow(1, part -> 120)).isEqualTo(1);
    }
  }

  @Test
  void single_outliers_do_not_change_the_baseline() {
    follow(7 * DAY, part -> 100 + random.nextGaussian());
    BaselineRange before = model.baseline(time).orElseThrow();
    model.learn(time, 1e30);
    model.learn(time, Double.NaN);
    model.learn(time, Double.NEGATIVE_INFINITY);
    model.learn(time, 1e300);
    BaselineRange after = model.baseline(time).orElseThrow();
    assertThat(after.high() - before.high()).isLessThan(1);
    assertThat(before.low() - after.low()).isLessThan(1);
  }

  @Test
  void constant_series_treats_any_other_value_as_anomalous() {
    assertThat(follow(DAY, part -> 0)).isZero();
    assertThat(model.baseline(time).orElseThrow().score(1)).isGreaterThan(1);
    follow(DAY, part -> 5 * random.nextDouble());
    assertThat(follow(DAY, part -> 5 * random.nextDouble())).isLessThan(3);
  }

  @Test
  void non_negative_series_has_a_non_negative_baseline() {
    follow(DAY, part -> 10 * random.nextDouble());
    assertThat(model.baseline(time).orElseThrow().low()).isZero();
    follow(DAY, part -> -10 * random.nextDouble());
    assertThat(model.baseline(time).orElseThrow().low()).isNegative();
  }

  @Test
  void first_hour_has_no_baseline() {
    follow(11, part -> 1);
    assertThat(model.baseline(time)).isEmpty();
    follow(1, part -> 1);
    assertThat(model.baseline(time)).isPresent();
    assertThatThrownBy(() -> new GaugeModel(0))
        .hasMessage("invalid step: 0 s (expected: 1 or more)");
  }
}
