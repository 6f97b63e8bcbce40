package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.WorkSteps.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.tracestore.red.DurationBuckets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChanceTest {

  /** The chance per day that opens an incident among 1,200 services. */
  private static final double NOTIFIED_MAX = 0.5 / 1_200;

  private final List<Requests> steps = new ArrayList<>();
  private long now = Timeline.TIME_MIN;

  private void add(int times, int everyMinutes, int requests, long millis) {
    for (int i = 0; i < times; i++) {
      now += everyMinutes * MINUTE;
      Durations durations =
          new Durations(DurationBuckets.of(millis * 1_000_000), new double[] {requests}, 0);
      steps.add(new Requests(now - MINUTE, now, Share.of(requests, requests, 0), durations));
    }
  }

  private double ofSilence(int minutes) {
    return Chance.ofSilence(steps, now + minutes * MINUTE);
  }

  @ParameterizedTest
  @CsvSource({"1, true", "5, false"})
  void twentyMissingRequests_areASilence_unlessTheyComeInBursts(int burst, boolean isShown) {
    add(120 / burst, 2 * burst, burst, 4);

    assertThat(ofSilence(40) <= Chance.SHOWN_MAX).isEqualTo(isShown);
    assertThat(ofSilence(300)).isLessThan(NOTIFIED_MAX);
  }

  @ParameterizedTest
  @CsvSource({"9, 1, true", "1, 9, false"})
  void slowRequestsOfOneLoop_countOnce(int bursts, int requests, boolean isNotified) {
    add(30, 4, 1, 4);
    add(1, 4, 1, 25);
    add(bursts, 4, requests, 25);

    Faults faults = Faults.find(Measure.MEDIAN, WorkKind.REQUESTS, steps, 30, new BitSet());

    assertThat(faults.chancePerDay() <= NOTIFIED_MAX).isEqualTo(isNotified);
  }
}
