package io.heliograph.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.detection.Traffic.Change;
import io.heliograph.detection.calendar.CalendarHistory;
import io.heliograph.detection.model.Expectation;
import io.heliograph.detection.model.ExpectedStep;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExpectationTest {

  private final Traffic traffic = new Traffic(1).with("shop", "buy", 20);

  @Test
  void band_containsNormalValues_andExcludesAnomalies() {
    long from = Traffic.MONDAY + 2L * 86_400;
    Expectation expectation =
        new Expectation(DetectorSettings.STANDARD, CalendarHistory.NONE, from, 300);
    feed(expectation, 2 * Traffic.DAY + 360);
    traffic.change("shop", "buy", new Change(1, 0.1, 2));
    feed(expectation, 60);

    List<ExpectedStep> steps = expectation.steps();

    assertThat(steps).hasSize(14);
    assertThat(steps).extracting(ExpectedStep::unixSeconds).startsWith(from, from + 300);
    List<ExpectedStep> normal = steps.subList(0, 12);
    assertThat(normal).filteredOn(step -> isWithin(step.traffic())).hasSizeGreaterThan(8);
    assertThat(normal).filteredOn(step -> isWithin(step.errors())).hasSizeGreaterThan(8);
    assertThat(normal).filteredOn(step -> isWithin(step.duration())).hasSizeGreaterThan(8);
    assertThat(normal).allMatch(step -> step.errors().score() < 1);
    ExpectedStep last = steps.getLast();
    assertThat(last.errors().seen()).isGreaterThan(last.errors().high()).isBetween(0.08, 0.13);
    assertThat(last.duration().seen()).isGreaterThan(last.duration().high());
    assertThat(last.errors().score()).isGreaterThan(1);
    assertThat(last.duration().score()).isGreaterThan(1);
  }

  private static boolean isWithin(ExpectedStep.Value value) {
    return value.low() <= value.seen() && value.seen() <= value.high();
  }

  private void feed(Expectation expectation, int steps) {
    for (int i = 0; i < steps; i++) {
      Step step = traffic.next();
      Step.Counts counts = step.counts().getFirst();
      expectation.step(step.unixSeconds(), counts);
    }
  }

  @Test
  void stepOfAChart_isAMultipleOfTenSeconds() {
    assertThatThrownBy(
            () -> new Expectation(DetectorSettings.STANDARD, CalendarHistory.NONE, 0, 15))
        .hasMessage("invalid step: 15 s (expected: a multiple of 10 s)");
  }
}
