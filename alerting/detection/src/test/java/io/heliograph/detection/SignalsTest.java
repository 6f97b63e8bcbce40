package io.heliograph.detection;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.detection.Operation.Role;
import io.heliograph.detection.detector.Detector;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** The signals beyond an operation's traffic, errors and mean latency. */
class SignalsTest {

  private static final Operation ORDER = Traffic.operation("gateway", "order");
  private static final Operation DATABASE = Role.CALL.of("gateway", "postgres");
  private static final Operation NETWORK = Role.NETWORK.of("gateway", "client");
  private static final Operation TIMEOUT = Role.ERROR_PATTERN.of("gateway", "timeout after *");
  private static final Operation HEAP = Role.RESOURCE.of("gateway", "heap");

  /** About 20 µs. */
  private static final int BUCKET = -16;

  private static final double LOG_MILLIS = Math.log(0.02);

  private final Detector detector = Detector.create(DetectorSettings.STANDARD);
  private final SplittableRandom random = new SplittableRandom(1);
  private long now = Traffic.MONDAY;

  private Step.Counts calls(Operation operation, int calls, int errors, double factor) {
    double noise = 0.4 * Math.sqrt(calls) * random.nextGaussian();
    return new Step.Counts(
        operation, calls, errors, calls * (LOG_MILLIS + Math.log(factor)) + noise);
  }

  private Step.Counts orders(int calls, int slow, double factor) {
    DurationCounts durations =
        DurationCounts.of(BUCKET, calls - slow - calls / 20, calls / 20, 0, 0, 0, slow);
    return calls(ORDER, calls, 0, factor).plus(new Step.Counts(ORDER, 0, 0, 0, durations));
  }

  private Step step(List<Step.Counts> others) {
    List<Step.Counts> counts = new ArrayList<>(others);
    if (counts.stream().noneMatch(one -> one.operation().equals(ORDER))) {
      counts.add(orders(500, 0, 1));
    }
    now += Step.SECONDS;
    return new Step(now, counts, List.of(), List.of());
  }

  private List<Incident> feed(int steps, IntFunction<List<Step.Counts>> counts) {
    List<Incident> changed = new ArrayList<>();
    for (int i = 0; i < steps; i++) {
      changed.addAll(detector.step(step(counts.apply(i))));
    }
    return changed;
  }

  private void train(IntFunction<List<Step.Counts>> counts) {
    assertThat(feed(Traffic.DAY, counts)).isEmpty();
  }

  private Finding onlyFinding() {
    assertThat(detector.incidents()).hasSize(1);
    assertThat(detector.incidents().getFirst().findings()).hasSize(1);
    return detector.incidents().getFirst().findings().getFirst();
  }

  @Test
  void slowTail_isDetectedAtMicroseconds_butAShortStallIsNot() {
    train(_ -> List.of());
    assertThat(feed(360, i -> List.of(orders(500, i < 2 ? 100 : 0, 1)))).isEmpty();

    feed(6, _ -> List.of(orders(500, 8, 1.05)));

    Finding finding = onlyFinding();
    assertThat(finding.signal()).isEqualTo(DetectionSignal.TAIL);
    assertThat(finding.seen()).isBetween(0.01, 0.02);
    assertThat(finding.seconds()).isBetween(50e-6, 200e-6);
    assertThat(feed(60, _ -> List.of()).getLast().isOpen()).isFalse();
  }

  @Test
  void slowdownOfMicroseconds_isDetected() {
    train(_ -> List.of());
    feed(6, _ -> List.of(orders(500, 0, 1.8)));
    assertThat(onlyFinding().signal()).isEqualTo(DetectionSignal.DURATION);
  }

  @Test
  void slowdownOfAFewMicroseconds_isTooSmallToMatter_alsoDuringAnIncident() {
    train(_ -> List.of(calls(DATABASE, 500, 0, 6.5)));
    assertThat(feed(30, _ -> List.of(orders(500, 0, 1.3), calls(DATABASE, 500, 0, 7.4)))).isEmpty();

    feed(30, _ -> List.of(orders(500, 0, 1.3), calls(DATABASE, 500, 100, 11)));
    assertThat(onlyFinding().signal()).isEqualTo(DetectionSignal.ERRORS);
  }

  @Test
  void smallSteadyRiseOfTheMean_isDetected_onlyWithoutHistograms() {
    train(_ -> List.of(calls(ORDER, 500, 0, 1)));
    assertThat(feed(30, _ -> List.of(calls(ORDER, 500, 0, 1.055)))).isNotEmpty();
    feed(Traffic.DAY / 2, _ -> List.of());
    assertThat(feed(30, _ -> List.of(orders(500, 0, 1.055)))).isEmpty();
  }

  @Test
  void failingDatabase_andSlowNetwork_areDetected() {
    train(_ -> List.of(calls(DATABASE, 100, 0, 1), calls(NETWORK, 100, 0, 1)));
    assertThat(feed(30, _ -> List.of(calls(DATABASE, 10, 0, 1), calls(NETWORK, 100, 0, 1.5))))
        .isEmpty();

    feed(6, _ -> List.of(calls(DATABASE, 100, 20, 1), calls(NETWORK, 100, 0, 10)));

    assertThat(detector.incidents().getFirst().findings())
        .extracting(finding -> finding.operation().name() + " " + finding.signal())
        .containsExactly("postgres ERRORS", "client DURATION");
  }

  /** Host 0 is always slower than the others. */
  private List<Step.Counts> instances(double all, double third, int errorsOfThird) {
    List<Step.Counts> counts = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      double factor = all * (i == 0 ? 2 : i == 3 ? third : 1);
      counts.add(
          calls(Role.INSTANCE.of("gateway", "host-" + i), 50, i == 3 ? errorsOfThird : 0, factor));
    }
    return counts;
  }

  @Test
  void oneInstanceThatChanges_isNamed_butAChangeOfAllIsNot() {
    train(_ -> List.of());
    assertThat(feed(200, _ -> instances(1, 1, 0))).isEmpty();
    assertThat(feed(30, _ -> instances(3, 1, 0))).isEmpty();

    feed(6, _ -> instances(1, 2, 10));

    assertThat(detector.incidents().getFirst().findings())
        .extracting(finding -> finding.operation().name() + " " + finding.signal())
        .containsExactly("host-3 ERRORS", "host-3 DURATION");
  }

  private static List<Step.Counts> timeouts(long count) {
    return count == 0 ? List.of() : List.of(new Step.Counts(TIMEOUT, count, 0, 0));
  }

  @Test
  void newErrorPattern_isDetectedIfItLasts_andItsIncidentCloses() {
    train(_ -> List.of());
    assertThat(feed(100, i -> timeouts(i < 6 ? 1_000 : 0))).isEmpty();

    feed(18, _ -> timeouts(3));

    assertThat(onlyFinding().operation()).isEqualTo(TIMEOUT);
    assertThat(onlyFinding().seen()).isEqualTo(0.3);
    assertThat(feed(60, _ -> List.of()).getLast().isOpen()).isFalse();
  }

  /** One trace in 64 is kept with its log records, which have no weight; then all are. */
  @Test
  void endOfSampling_isNoSurge_andNewPatternsAreStillDetected() {
    train(_ -> {
      Step.Counts kept = calls(ORDER, 4 + random.nextInt(9), 0, 1);
      List<Step.Counts> counts = new ArrayList<>(timeouts(random.nextInt(64) == 0 ? 1 : 0));
      counts.add(new Step.Counts(ORDER, 64 * kept.spans(), 0, 64 * kept.sumLogMillis()));
      return counts;
    });
    Step.Counts timeout = timeouts(1).getFirst();
    assertThat(feed(2_000, i -> List.of(calls(ORDER, 511 + i % 3, 0, 1), timeout))).isEmpty();

    Operation other = Role.ERROR_PATTERN.of("gateway", "refused");
    feed(18, _ -> List.of(calls(ORDER, 511, 0, 1), timeout, new Step.Counts(other, 3, 0, 0)));

    assertThat(onlyFinding().operation()).isEqualTo(other);
  }

  @Test
  void logRecordsBeforeTheFirstSpan_doNotLowerTheLoss() {
    Detector withoutRecords = Detector.create(DetectorSettings.STANDARD);
    var _ = detector.step(new Step(now, timeouts(1), List.of(), List.of()));
    for (int i = 0; i < 10; i++) {
      Step step = step(List.of());
      var _ = detector.step(step);
      var _ = withoutRecords.step(step);
    }

    assertThat(detector.health().getFirst().loss())
        .isNotZero()
        .isEqualTo(withoutRecords.health().getFirst().loss());
  }

  @Test
  void newErrorPattern_hasItsStart_andStaysOpenWhileItLasts() {
    train(_ -> List.of());

    List<Incident> changes = feed(120, _ -> timeouts(10));

    assertThat(changes).isNotEmpty().allMatch(Incident::isOpen);
    assertThat(onlyFinding().startUnixSeconds()).isPositive();
  }

  @Test
  void knownErrorPattern_mayGrowWithTraffic_butNotWithoutIt() {
    train(_ -> timeouts(5));
    assertThat(feed(60, _ -> List.of(orders(5_000, 0, 1), timeouts(50).getFirst()))).isEmpty();
    feed(18, _ -> timeouts(50));
    assertThat(onlyFinding().signal()).isEqualTo(DetectionSignal.SURGE);
  }

  @Test
  void errorPatterns_areNotNew_whenAnUpgradeBeginsToCountThem() {
    train(_ -> List.of(calls(ORDER, 500, 0, 1)));
    assertThat(feed(Traffic.DAY, _ -> timeouts(5))).isEmpty();
  }

  private List<Incident> use(int minutes, double from, double to) {
    List<Incident> changed = new ArrayList<>();
    for (int i = 0; i < minutes * 6; i++) {
      double share = from + (to - from) * i / (minutes * 6) + 0.01 * random.nextDouble();
      Step step = step(List.of());
      changed.addAll(detector.step(step.with(step.counts(), List.of(new Step.Usage(HEAP, share)))));
    }
    return changed;
  }

  @Test
  void steadyClimb_isDetectedAboveTheHarmlessPeak_andEndsWithARestart() {
    use(180, 0.4, 0.8);
    use(1_200, 0.4, 0.4);
    assertThat(use(180, 0.4, 0.8)).as("as on the day before").isEmpty();

    assertThat(use(45, 0.8, 0.9)).hasSize(1);

    assertThat(onlyFinding().signal()).isEqualTo(DetectionSignal.CLIMB);
    assertThat(onlyFinding().seconds()).isBetween(1_800.0, 3_600.0);
    assertThat(use(10, 0.4, 0.4).getLast().isOpen()).isFalse();
    assertThat(use(180, 0.88, 0.88)).as("high, but level").isEmpty();
  }

  @Test
  void encodedState_continuesIdentically_withEverySignal() {
    IntFunction<Step> steps =
        faulty -> {
          List<Step.Counts> counts = instances(1, 1 + faulty, 0);
          counts.addAll(List.of(orders(500, 10 * faulty, 1), calls(DATABASE, 100, 20 * faulty, 1)));
          counts.addAll(timeouts(1 + 30L * faulty));
          Step step = step(counts);
          return step.with(step.counts(), List.of(new Step.Usage(HEAP, random.nextDouble())));
        };
    for (int i = 0; i < Traffic.DAY + 20; i++) {
      detector.step(steps.apply(i < Traffic.DAY ? 0 : 1));
    }
    assertThat(detector.incidents().getFirst().findings()).hasSize(4);
    Detector copy = Detector.decode(DetectorSettings.STANDARD, detector.encode());

    for (int i = 0; i < 500; i++) {
      Step step = steps.apply(i < 20 ? 1 : 0);
      assertThat(copy.step(step)).isEqualTo(detector.step(step));
    }

    assertThat(copy.encode()).isEqualTo(detector.encode());
  }
}
