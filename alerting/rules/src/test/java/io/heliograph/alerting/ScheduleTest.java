package io.heliograph.alerting;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.document.RuleDraft;
import io.heliograph.alerting.document.UserRule;
import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.query.StoreExpression;
import io.heliograph.alerting.rulefile.RuleGroup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScheduleTest {

  private static final Schedule SCHEDULE = new Schedule(60, 7);

  @Test
  void evaluationTimes_doNotDependOnTheStartTime() {
    assertThat(SCHEDULE.atOrBefore(127)).isEqualTo(127);
    assertThat(SCHEDULE.atOrBefore(186)).isEqualTo(127);
    assertThat(SCHEDULE.atOrBefore(3)).isEqualTo(-53);
  }

  @Test
  void next_isDueAfterTheInterval_orNowIfSeveralHavePassed() {
    assertThat(SCHEDULE.following(127, 130)).isEqualTo(187);
    assertThat(SCHEDULE.following(127, 200)).isEqualTo(187);
    assertThat(SCHEDULE.following(127, 400)).isEqualTo(367);
  }

  @Test
  void clockSetBack_doesNotDelayEvaluations() {
    assertThat(SCHEDULE.following(1_027, 200)).isEqualTo(247);
    assertThat(SCHEDULE.following(187, 186)).isEqualTo(247);
  }

  @Test
  void missedEvaluations_areCounted() {
    assertThat(SCHEDULE.between(127, 187)).isZero();
    assertThat(SCHEDULE.between(127, 367)).isEqualTo(3);
  }

  @Test
  void groups_areSpreadOverTheInterval() {
    assertThat(schedule("a")).isEqualTo(schedule("a")).isNotEqualTo(schedule("b"));
    assertThat(schedule("a").offset()).isBetween(0L, 59_999L);
  }

  private static Schedule schedule(String name) {
    return Schedule.of(
        new RuleGroup("f", name, Duration.ofMinutes(1), Duration.ZERO, 0, List.of()));
  }

  @Test
  void firstEvaluations_areTwentyPerSecond_andStartWithTheShortestInterval() {
    RuleDraft draft =
        new RuleDraft(
            "Up",
            new StoreExpression(Language.PROMQL, "up", Optional.empty()),
            Duration.ZERO,
            new TreeMap<>(),
            new TreeMap<>());
    List<RuleGroup> groups =
        IntStream.range(0, 200)
            .mapToObj(i -> new UserRule.Placement("rule-" + i, "", Duration.ofSeconds(300 - i)))
            .map(placement -> UserRule.of(draft, placement, false).group())
            .toList();

    Map<String, Duration> delays = Schedule.firstDelays(groups.stream());

    assertThat(delays.values()).filteredOn(Duration::isZero).hasSize(20);
    assertThat(delays)
        .containsEntry(groups.getLast().key(), Duration.ZERO)
        .containsEntry(groups.getFirst().key(), Duration.ofSeconds(9));
  }
}
