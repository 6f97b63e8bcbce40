package io.heliograph.detection.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.DurationCounts;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Operation.Role;
import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.BusinessCalendar;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BacktestTest {

  private static final long START = 1_796_601_600L;
  private static final int DAY = 86_400;

  private static List<Quality> run(long seed, DetectorSettings... settings) {
    Backtest backtest =
        new Backtest(seed, START + 2 * DAY, BusinessCalendar.UTC, List.of(settings));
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
  @Tag("slow")
  void faultsOfABusyService_areDetected_andAStricterModelFindsFewer() {
    DetectorSettings strict = DetectorSettings.parse("alone=60,together=60");
    List<Quality> qualities = run(1, DetectorSettings.STANDARD, strict);

    Quality.ServiceGroup active = qualities.getFirst().all();
    assertThat(active.found().faults()).isEqualTo(32);
    assertThat(active.found().recall()).isGreaterThan(0.9);
    assertThat(active.found().medianDelay()).isBetween(20L, 60L);
    assertThat(active.found().rootCauses()).isEqualTo(active.found().delaysSeconds().size());
    assertThat(active.falseAlertRate()).isLessThan(1);
    assertThat(active.serviceWeeks()).isEqualTo(2 * 4 / 7.0);
    assertThat(qualities.getLast().all().found().recall()).isLessThan(active.found().recall() / 2);
  }

  @Test
  void everySignalThatTheDataHas_getsFaults_whichAreDetected() {
    Backtest backtest =
        new Backtest(1, START + DAY, BusinessCalendar.UTC, List.of(DetectorSettings.STANDARD));
    SplittableRandom random = new SplittableRandom(1);
    List<Operation> parts =
        List.of(
            Role.SPANS.of("shop", "buy"),
            Role.CALL.of("shop", "db"),
            Role.NETWORK.of("shop", "web"),
            Role.INSTANCE.of("shop", "a"),
            Role.INSTANCE.of("shop", "b"),
            Role.INSTANCE.of("shop", "c"));
    List<Step.Usage> usages = List.of(new Step.Usage(Role.RESOURCE.of("shop", "heap"), 0.5));
    for (long now = START;
        now < START + DAY + FaultInjector.SIZES.size() * 10_800L;
        now += Step.SECONDS) {
      List<Step.Counts> counts =
          parts.stream()
              .map(part ->
                  new Step.Counts(
                      part,
                      300,
                      0,
                      300 * Math.log(32) + 8 * random.nextGaussian(),
                      DurationCounts.of(-6, 200, 100)))
              .toList();
      backtest.step(Step.empty(now).with(counts, usages));
    }

    assertThat(backtest.qualities().getFirst().bySize())
        .hasSameSizeAs(FaultInjector.SIZES)
        .allSatisfy((size, found) -> assertThat(found.recall()).as(size).isEqualTo(1));
  }

  @Test
  @Tag("slow")
  void sameSeed_givesTheSameResult() {
    assertThat(run(7, DetectorSettings.STANDARD)).isEqualTo(run(7, DetectorSettings.STANDARD));
    assertThat(run(7, DetectorSettings.STANDARD)).isNotEqualTo(run(8, DetectorSettings.STANDARD));
  }
}
