package io.heliograph.detection;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.detection.detector.Detector;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults in a few percent of the calls, so that most steps of a quiet operation look normal. */
class SmallShareTest {

  private static final int MINUTE = 6;
  private static final int HOUR = 60 * MINUTE;
  private static final Operation QUOTE = Traffic.operation("shop", "quote");

  private final SplittableRandom random = new SplittableRandom(1);
  private Detector detector = Detector.create(DetectorSettings.STANDARD);
  private long now = Traffic.MONDAY;
  private int callsPerStep = 15;
  private long callCount;

  /** Calls take 20 ms. Every so many fail or take 1.5 s; none do for a period of 0. */
  private List<Incident> feed(int steps, int failingPeriod, int slowPeriod) {
    List<Incident> changed = new ArrayList<>();
    for (int i = 0; i < steps; i++) {
      long errors = hits(failingPeriod);
      long slow = hits(slowPeriod);
      double logs =
          callsPerStep * Math.log(20)
              + (double) slow * Math.log(75)
              + 0.4 * Math.sqrt(callsPerStep) * random.nextGaussian();
      DurationCounts durations = DurationCounts.of(-6, callsPerStep - slow, 0, 0, 0, 0, 0, slow);
      Step.Counts counts = new Step.Counts(QUOTE, callsPerStep, errors, logs, durations);
      changed.addAll(detector.step(new Step(now, List.of(counts), List.of(), List.of())));
      callCount += callsPerStep;
      now += Step.SECONDS;
    }
    return changed;
  }

  /** Feeds four spans per 90 s, each of which represents 64 calls. Every so many spans fail. */
  private List<Incident> feedSampled(int spans, int failingPeriod) {
    List<Incident> changed = new ArrayList<>();
    for (int i = 0; i < spans / 4; i++) {
      for (int stepSpans : new int[] {1, 0, 0, 0, 3, 0, 0, 0, 0}) {
        callsPerStep = stepSpans;
        long calls = 64L * stepSpans;
        List<Step.Counts> counts =
            calls == 0
                ? List.of()
                : List.of(
                    new Step.Counts(
                        QUOTE, calls, 64 * hits(failingPeriod), (double) calls * Math.log(20)));
        changed.addAll(detector.step(new Step(now, counts, List.of(), List.of())));
        callCount += stepSpans;
        now += Step.SECONDS;
      }
    }
    return changed;
  }

  private long hits(int period) {
    return period == 0 ? 0 : (callCount + callsPerStep) / period - callCount / period;
  }

  private Finding worst() {
    assertThat(detector.incidents()).hasSize(1);
    return detector.incidents().getFirst().worst().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "15, 15, 50, 0, ERRORS",
    "15, 15, 0, 50, TAIL",
    "15, 1000, 50, 0, ERRORS",
    "15, 1000, 0, 50, TAIL",
    "1500, 15, 50, 0, ERRORS",
    "1500, 15, 0, 50, TAIL"
  })
  void twoPercent_openAnIncident_fromTheirFirstCall_untilTheyEnd(
      int historyMinutes, int calls, int failingPeriod, int slowPeriod, DetectionSignal signal) {
    callsPerStep = calls;
    feed(historyMinutes * MINUTE, 0, 0);
    long start = now;

    feed(5 * MINUTE, failingPeriod, slowPeriod);
    assertThat(worst().signal()).isEqualTo(signal);
    assertThat(worst().startUnixSeconds()).isBetween(start, start + 30);

    for (int step = 0; step < HOUR; step++) {
      feed(1, failingPeriod, slowPeriod);
      assertThat(worst().isAnomalous()).as("step %d", step).isTrue();
    }
    feed(15 * MINUTE, 0, 0);
    assertThat(detector.incidents()).isEmpty();
  }

  @Test
  @Tag("slow")
  void lastingFault_outlastsTraining_untilItIsAccepted() {
    feed(15 * MINUTE, 0, 0);
    assertThat(feed(72 * HOUR, 30, 0)).hasSize(1);
    assertThat(worst().isAnomalous()).isTrue();

    detector.decide(new Decision.Expected(now, "shop", ""));
    feed(10 * MINUTE, 30, 0);
    assertThat(detector.incidents()).isEmpty();
    assertThat(feed(HOUR, 30, 0)).isEmpty();
  }

  @Test
  void shortHistoryWithoutFailures_doesNotMakeAFewOfThemAFault() {
    callsPerStep = 1;
    feed(15 * MINUTE, 0, 0);

    assertThat(feed(20 * HOUR, 35, 0)).isEmpty();
  }

  @Test
  void sampledHistory_countsAsItsSpans_soSixFailedSpansAreNoFault() {
    feedSampled(280, 0);

    assertThat(feedSampled(120, 20)).isEmpty();
  }

  /** A history of 40 spans has no failure, but 2.5% of the calls have always failed. */
  @Test
  void sampledHistory_countsAsItsSpans_afterTheSamplingHasEnded() {
    for (int i = 0; i < 40; i++) {
      Step.Counts span = new Step.Counts(QUOTE, 256, 0, 256 * Math.log(20)).withWeight(256);
      detector.step(new Step(now, List.of(span), List.of(), List.of()));
      now += 6 * 60;
    }

    assertThat(feed(2 * HOUR, 40, 0)).isEmpty();
    assertThat(feed(2 * MINUTE, 4, 0)).hasSize(1);
  }

  @Test
  void sampledFault_opensAnIncident_onceEnoughSpansHaveFailed() {
    feedSampled(280, 0);

    feedSampled(120, 10);
    assertThat(worst().signal()).isEqualTo(DetectionSignal.ERRORS);
  }

  @Test
  void operationThatAlwaysHadSomeFailures_alertsOnlyWhenTheyQuadruple() {
    callsPerStep = 200;
    assertThat(feed(HOUR, 125, 0)).isEmpty();
    assertThat(feed(10 * MINUTE, 50, 0)).isEmpty();
    feed(HOUR, 125, 0);

    assertThat(feed(2 * MINUTE, 20, 0)).hasSize(1);
  }

  @Test
  void stallAndStartOfAVersion_openNoIncident() {
    callsPerStep = 200;
    feed(HOUR, 0, 0);
    assertThat(feed(4, 5, 5)).as("stall").isEmpty();
    assertThat(feed(HOUR, 0, 0)).isEmpty();

    detector.step(new Step(now, List.of(), List.of(), List.of(new Step.Deploy("shop", "2"))));
    now += Step.SECONDS;
    assertThat(feed(4 * MINUTE, 40, 40)).as("deploy").isEmpty();
    assertThat(feed(HOUR, 0, 0)).isEmpty();
  }

  @Test
  void stateRestoredInEveryStep_opensTheSameIncident() {
    SmallShareTest restored = new SmallShareTest();
    for (int step = 0; step < 22 * MINUTE; step++) {
      int period = step < 15 * MINUTE ? 0 : 40;
      restored.detector = Detector.decode(DetectorSettings.STANDARD, restored.detector.encode());
      assertThat(restored.feed(1, period, period)).isEqualTo(feed(1, period, period));
    }
    assertThat(restored.detector.encode()).isEqualTo(detector.encode());
    assertThat(detector.incidents()).hasSize(1);
  }
}
