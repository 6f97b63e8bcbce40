package io.heliograph.detection.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.detection.DetectorSettings;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The first minute of a trading day, after a night with one call per 100 s. */
@Timeout(30)
class DurationModelTest {

  private static final DetectorSettings SETTINGS = DetectorSettings.STANDARD;
  private static final DurationModel.Forecast FORECAST =
      new DurationModel.Forecast(0, 0, 0, DurationModel.SMALLEST_RISE, 1);

  private final DurationModel model = new DurationModel(new SpanWeight());
  private final SplittableRandom random = new SplittableRandom(1);

  private void step(int calls, double sumLogMillis) {
    model.step(calls, sumLogMillis, FORECAST, SETTINGS.stepDeviations());
  }

  private void trade(int steps, double factor) {
    for (int i = 0; i < steps; i++) {
      step(1_600, 1_600 * Math.log(factor) + 0.4 * 40 * random.nextGaussian());
    }
  }

  private void night(double factor) {
    for (int i = 0; i < 2_000; i++) {
      int calls = i % 10 == 0 ? 1 : 0;
      step(calls, calls * Math.log(factor));
    }
  }

  @Test
  void normalOpen_isNoSlowdown_afterAFewFastCalls() {
    trade(8_640, 1);
    night(0.8);
    trade(6, 1);
    assertThat(model.deviations()).isZero();
  }

  @Test
  void slowOpen_isDetected() {
    trade(8_640, 1);
    night(1);
    trade(6, 1.3);
    assertThat(model.deviations()).isGreaterThan(SETTINGS.aloneDeviations());
  }
}
