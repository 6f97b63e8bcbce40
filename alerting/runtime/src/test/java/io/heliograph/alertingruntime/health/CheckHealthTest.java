package io.heliograph.alertingruntime.health;

import static io.heliograph.alertingruntime.health.BackgroundCheck.STATES;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.testkit.VirtualClock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class CheckHealthTest {

  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-09-21T09:00:00Z"));
  private final CheckHealth health = new CheckHealth(clock);

  private void failEachMinute(int times) {
    for (int i = 0; i < times; i++) {
      clock.advance(Duration.ofMinutes(1));
      health.failed(STATES, "shop", new CapacityExceededException("service checkout"));
      health.succeeded(STATES, "other");
    }
  }

  @Test
  void lastingFailure_isAProblem_untilTheNextSuccess() {
    failEachMinute(5);
    assertThat(health.problem()).isEmpty();

    failEachMinute(1);
    assertThat(health.problem().orElseThrow().message())
        .contains("check of states", "not enough memory")
        .doesNotContain("shop", "checkout");

    health.succeeded(STATES, "shop");
    failEachMinute(1);
    assertThat(health.problem()).isEmpty();
    assertThat(health.counts())
        .containsEntry(new CheckHealth.Subject(STATES, "shop"), new CheckHealth.Counts(8, 7, 0));
  }

  @Test
  void checkThatNoLongerRuns_isNoProblem() {
    failEachMinute(6);
    health.stopped(BackgroundCheck.ERRORS);
    assertThat(health.problem()).isPresent();
    health.stopped(STATES);
    assertThat(health.problem()).isEmpty();

    failEachMinute(6);
    clock.advance(Duration.ofMinutes(15));
    assertThat(health.problem()).isEmpty();
    failEachMinute(1);
    assertThat(health.problem()).isEmpty();
  }
}
