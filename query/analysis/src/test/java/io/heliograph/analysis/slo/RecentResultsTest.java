package io.heliograph.analysis.slo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RecentResultsTest {
  private final RecentResults<Long> recent = new RecentResults<>();
  private Duration allowedAge = Duration.ofSeconds(30);
  private int evaluations;

  private long get(int slo, long time, boolean isComplete) {
    return recent.get(
        slo,
        time,
        allowedAge,
        () -> {
          evaluations++;
          return new RecentResults.Evaluated<>(time, isComplete);
        });
  }

  @Test
  void each_slo_is_evaluated_once_in_30_seconds_and_no_request_evaluates_many() {
    for (long time = 0; time <= 30_000; time += 1_000) {
      int before = evaluations;
      for (int slo = 0; slo < 300; slo++) {
        assertThat(time - get(slo, time, true)).isLessThan(30_000);
      }
      assertThat(evaluations - before).isLessThanOrEqualTo(time == 0 ? 300 : 25);
    }
    assertThat(evaluations).isEqualTo(600);
  }

  @Test
  void incomplete_result_is_not_shared() {
    var _ = get(1, 0, false);
    var _ = get(1, 0, true);
    assertThat(evaluations).isEqualTo(2);
  }

  @Test
  void precomputation_does_not_repeat_an_incomplete_evaluation() {
    var _ = get(1, 0, false);

    assertThat(recent.oncePerPeriod(1, 0, allowedAge, () -> fail("evaluated again"))).isEmpty();
  }

  @Test
  void only_requests_for_the_present_that_allow_the_age_share_results() {
    Duration age = Duration.ofSeconds(30);
    assertThat(RecentResults.applies(age, 300, 60_000, 61_000)).isTrue();
    assertThat(RecentResults.applies(age, 300, 1_000, 61_000)).isFalse();
    assertThat(RecentResults.applies(age, 20, 60_000, 61_000)).isFalse();
    assertThat(RecentResults.applies(Duration.ZERO, 300, 60_000, 61_000)).isFalse();
  }

  @Test
  void longer_age_saves_evaluations_but_does_not_serve_a_request_for_a_shorter_one() {
    allowedAge = Duration.ofHours(1);
    for (long time = 0; time <= 120_000; time += 1_000) {
      for (int slo = 0; slo < 300; slo++) {
        var _ = get(slo, time, true);
      }
    }
    assertThat(evaluations).isEqualTo(600);

    allowedAge = Duration.ofSeconds(30);
    for (int slo = 0; slo < 300; slo++) {
      assertThat(get(slo, 120_000, true)).isGreaterThan(90_000);
    }
  }
}
