package io.heliograph.detection.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class BacktestTest {

  private static final long START = 1_796_601_600L;
  private static final int DAY = 86_400;

  private static List<Quality> run(long seed, DetectorSettings... settings) {
    Backtest backtest = new Backtest(seed, START + 2 * DAY, List.of(settings));
    SplittableRandom random = new SplittableRandom(1);
    List<Operation> operations =
        List.of(new Operation("shop", "buy", ""), new Operation("mail", "send", ""));
    for (long now = START; now < START + 6 * DAY; now += Step.SECONDS) {
      List<Step.Counts> counts =
          operations.stream()
              .map(operation -> {
                long spans = Math.round(300 + 17 * random.nextGaussian());
                double logs = spans * (3 + 0.03 * random.nextGaussian());
                return new Step.Counts(operation, spans, random.nextInt(4), logs);
              })
              .toList();
      backtest.step(new Step(now, counts, List.of(), List.of()));
    }
    return backtest.qualities();
  }

  @Test
  void faultsOfABusyService_areFound_andAStricterModelFindsFewer() {
    DetectorSettings strict = DetectorSettings.parse("alone=60,together=60");
    List<Quality> qualities = run(1, DetectorSettings.STANDARD, strict);

    Quality.ServiceGroup present = qualities.getFirst().all();
    assertThat(present.found().faults()).isEqualTo(32);
    assertThat(present.found().recall()).isGreaterThan(0.9);
    assertThat(present.found().medianDelay()).isBetween(20L, 60L);
    assertThat(present.falseAlertRate()).isLessThan(1);
    assertThat(present.serviceWeeks()).isEqualTo(2 * 4 / 7.0);
    assertThat(qualities.getLast().all().found().recall()).isLessThan(present.found().recall() / 2);
  }

  @Test
  void sameSeed_givesTheSame() {
    assertThat(run(7, DetectorSettings.STANDARD)).isEqualTo(run(7, DetectorSettings.STANDARD));
    assertThat(run(7, DetectorSettings.STANDARD)).isNotEqualTo(run(8, DetectorSettings.STANDARD));
  }
}
