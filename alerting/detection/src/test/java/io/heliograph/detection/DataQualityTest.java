package io.heliograph.detection;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.detection.Traffic.Change;
import io.heliograph.detection.detector.Detector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests steps that are distorted by ingestion rather than by the behavior of the services. */
class DataQualityTest {

  private static final List<String> SERVICES = List.of("mail", "search", "stock", "login");

  private final Detector detector = Detector.create(DetectorSettings.STANDARD);

  private static Traffic independentServices() {
    Traffic traffic = new Traffic(1);
    SERVICES.forEach(service -> traffic.with(service, "serve", 20));
    return traffic;
  }

  /** After an upgrade, span metrics count the messages of each batch, with their own durations. */
  @ParameterizedTest
  @ValueSource(ints = {8, 9, 10, 11})
  void countingTheMessagesOfBatches_opensNoIncident(int seed) {
    Traffic traffic = new Traffic(seed).with("mail", "consume", 2).with("audit", "consume", 0.2);
    traffic.feed(detector, 2 * Traffic.DAY);
    SplittableRandom random = new SplittableRandom(seed);

    for (int i = 0; i < Traffic.DAY / 2; i++) {
      Step step = traffic.next();
      List<Step.Counts> counts =
          step.counts().stream().map(one -> withMessages(one, random)).toList();
      assertThat(detector.step(new Step(step.unixSeconds(), counts, List.of(), List.of())))
          .as("step %d", i)
          .isEmpty();
    }
  }

  private static Step.Counts withMessages(Step.Counts batches, SplittableRandom random) {
    long[] sizes = random.longs(batches.spans(), 1, 500).toArray();
    long messages = Arrays.stream(sizes).sum();
    long failed = Arrays.stream(sizes).limit(batches.errors()).sum();
    double logMillis = batches.sumLogMillis() / (double) batches.spans();
    double logs =
        Arrays.stream(sizes)
            .asDoubleStream()
            .map(size -> size * (logMillis - Math.log(size)))
            .sum();
    Operation operation = batches.operation();
    return new Step.Counts(operation, messages, failed, logs)
        .perBatch(
            new Step.Counts(operation, messages - batches.spans(), failed - batches.errors(), 0));
  }

  @Test
  void trafficDropInAllServices_opensOneTenantIncident_andIsNotLearned() {
    Traffic traffic = independentServices();
    traffic.feed(detector, 2 * Traffic.DAY);
    SERVICES.forEach(service -> traffic.change(service, "serve", new Change(0.05, 0, 1)));
    traffic.feed(detector, 720);

    assertThat(detector.isStopped()).isTrue();
    assertThat(detector.incidents()).singleElement().extracting(Incident::root).isEqualTo("");
    assertThat(detector.health().getFirst().callsPerSecond()).isGreaterThan(10);

    SERVICES.forEach(service -> traffic.change(service, "serve", Change.NONE));
    assertThat(traffic.feed(detector, 360)).hasSize(1);
    assertThat(detector.isStopped()).isFalse();
    assertThat(detector.incidents()).isEmpty();
  }

  @Test
  void burstInATenantsFirstMinutes_opensNoIncident_alsoWhenItIsRepeatedTheNextDay() {
    Traffic traffic = independentServices();
    for (int day = 0; day < 3; day++) {
      SERVICES.forEach(service -> traffic.change(service, "serve", Change.NONE));
      assertThat(traffic.feed(detector, 2)).isEmpty();
      SERVICES.forEach(service -> traffic.change(service, "serve", new Change(0.02, 0.02, 3)));
      assertThat(traffic.feed(detector, 60)).as("day %d", day).isEmpty();
      traffic.pause(Traffic.DAY);
    }
    assertThat(detector.isStopped()).isFalse();
  }

  @Test
  void newServices_neitherOpenNorHideAnIngestIncident() {
    Traffic traffic = new Traffic(1).with("quiet", "serve", 0.2);
    traffic.feed(detector, Traffic.DAY);
    SERVICES.forEach(service -> traffic.with(service, "serve", 20));
    traffic.feed(detector, 1);
    SERVICES.forEach(service -> traffic.change(service, "serve", new Change(0, 0, 1)));
    assertThat(traffic.feed(detector, 30)).isEmpty();

    SERVICES.forEach(service -> traffic.change(service, "serve", Change.NONE));
    traffic.feed(detector, 2 * Traffic.DAY);
    traffic.with("new", "serve", 20).feed(detector, 6);
    SERVICES.forEach(service -> traffic.change(service, "serve", new Change(0.05, 0, 1)));
    traffic.feed(detector, 6);
    assertThat(detector.isStopped()).isTrue();
  }

  @Test
  void incompleteSteps_openIncidentsForErrorsButNotForMissingCalls_andCloseNone() {
    Traffic traffic = independentServices();
    traffic.feed(detector, 2 * Traffic.DAY);
    SERVICES.forEach(service -> traffic.change(service, "serve", new Change(0.1, 0, 1)));
    assertThat(feedIncomplete(traffic, 60)).isEmpty();

    traffic.change("mail", "serve", new Change(1, 0.3, 1));
    feedIncomplete(traffic, 6);
    assertThat(detector.incidents()).extracting(Incident::root).containsExactly("mail");

    SERVICES.forEach(service -> traffic.change(service, "serve", Change.NONE));
    feedIncomplete(traffic, 720);
    assertThat(detector.incidents()).hasSize(1);
    traffic.feed(detector, 60);
    assertThat(detector.incidents()).isEmpty();
  }

  private List<Incident> feedIncomplete(Traffic traffic, int steps) {
    List<Incident> changed = new ArrayList<>();
    for (int i = 0; i < steps; i++) {
      Step step = traffic.next();
      changed.addAll(
          detector.step(
              new Step(
                  step.unixSeconds(),
                  step.counts(),
                  step.calls(),
                  step.deploys(),
                  List.of(),
                  true)));
    }
    return changed;
  }

  @Test
  void trafficLossOfACaller_isAttributedToTheCaller() {
    Traffic traffic = independentServices();
    SERVICES.stream().skip(1).forEach(service -> traffic.calling("mail", service));
    traffic.feed(detector, 2 * Traffic.DAY);
    SERVICES.forEach(service -> traffic.change(service, "serve", new Change(0.05, 0, 1)));
    traffic.feed(detector, 30);

    assertThat(detector.isStopped()).isFalse();
    assertThat(detector.incidents()).singleElement().extracting(Incident::root).isEqualTo("mail");
  }

  /** It has nearly all spans, but is one service of five. */
  @Test
  @Tag("slow")
  void endOfABatch_isAttributedToItsService() {
    Traffic traffic = independentServices().with("report", "export", 5_000);
    traffic.feed(detector, 2 * Traffic.DAY);
    traffic.change("report", "export", new Change(0, 0, 1));
    traffic.feed(detector, 30);

    assertThat(detector.isStopped()).isFalse();
    assertThat(detector.incidents()).singleElement().extracting(Incident::root).isEqualTo("report");
  }

  /** One span in twenty is kept, and counts twenty times; then all are. */
  @Test
  void endOfSampling_opensNoIncident_andFaultsAreStillDetected() {
    Traffic whole = new Traffic(1).with("shop", "buy", 30);
    Traffic sampled = new Traffic(2).with("shop", "buy", 1.5);
    List<Incident> changed = new ArrayList<>();
    for (int i = 0; i < 2 * Traffic.DAY; i++) {
      changed.addAll(detector.step(twentyfold(sampled.next())));
    }
    whole.pause(2 * Traffic.DAY);
    changed.addAll(whole.feed(detector, 360));
    assertThat(changed).isEmpty();

    whole.change("shop", "buy", new Change(1, 0.2, 1));
    assertThat(whole.feed(detector, 6)).isNotEmpty();
  }

  /** After an upgrade, the spans of callees have the weight of their root. */
  @ParameterizedTest
  @ValueSource(doubles = {3.3, 1000})
  void weightsThatBegin_openNoIncident_andFaultsAreStillDetected(double weight) {
    Traffic traffic = new Traffic(1);
    for (int i = 0; i < 4; i++) {
      traffic.with("service-" + i, "get", 20 / Math.pow(8, i));
    }
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < Traffic.DAY + 360; i++) {
      detector.step(weighted(traffic.next(), 1, random));
    }

    for (int i = 0; i < 3 * 360; i++) {
      assertThat(detector.step(weighted(traffic.next(), weight, random)))
          .as("step %d", i)
          .isEmpty();
    }

    traffic.change("service-0", "get", new Change(1, 0.2, 1));
    for (int i = 0; i < 6; i++) {
      detector.step(weighted(traffic.next(), weight, random));
    }
    assertThat(detector.incidents()).map(Incident::root).containsExactly("service-0");
  }

  /** A twentieth of the spans have an exception. */
  private static Step weighted(Step step, double weight, SplittableRandom random) {
    List<Step.Counts> counts = new ArrayList<>();
    for (Step.Counts one : step.counts()) {
      long spans = Math.round(weight * one.spans());
      double logs = one.sumLogMillis() / one.spans() * spans;
      counts.add(
          new Step.Counts(one.operation(), spans, Math.round(weight * one.errors()), logs)
              .withWeight(weight));
      long thrown = random.doubles(one.spans()).filter(chance -> chance < 0.05).count();
      Operation pattern = Operation.Role.ERROR_PATTERN.of(one.operation().service(), "timeout");
      counts.add(new Step.Counts(pattern, Math.round(weight * thrown), 0, 0));
    }
    return step.with(counts, List.of());
  }

  private static Step twentyfold(Step step) {
    List<Step.Counts> counts =
        step.counts().stream()
            .map(one ->
                new Step.Counts(
                    one.operation(), 20 * one.spans(), 20 * one.errors(), 20 * one.sumLogMillis()))
            .toList();
    return new Step(step.unixSeconds(), counts, step.calls(), step.deploys());
  }

  @Test
  void operations_beyondTheMemoryLimit_areOmittedAndCounted_untilItIsRaised() {
    Detector small = Detector.create(DetectorSettings.STANDARD);
    small.limitMemory(25 << 10);
    Traffic traffic = new Traffic(1).with("a", "x", 20).with("a", "y", 20).with("b", "z", 20);
    traffic.feed(small, 3);
    assertThat(small.sizeBytes()).isEqualTo(20 << 10);
    assertThat(small.operationsOmitted()).isEqualTo(1);

    small.limitMemory(30 << 10);
    traffic.feed(small, 1);
    assertThat(small.operationsOmitted()).isZero();
  }

  @Test
  void busierOperation_evictsAnIdleOne() {
    DetectorSettings two = new DetectorSettings(5.5, 4, 2, 2.5, 2, 3_600, 2);
    Detector small = Detector.create(two);
    Traffic traffic = new Traffic(1).with("a", "idle", 1).with("a", "busy", 20);
    traffic.feed(small, 1_000);
    traffic.with("b", "busiest", 50);
    traffic.feed(small, 1);
    assertThat(small.operationsOmitted()).isEqualTo(1);

    traffic.feed(small, 1_000);

    assertThat(small.health()).extracting(ServiceHealth::service).containsExactly("b", "a");
    assertThat(small.health()).extracting(ServiceHealth::operations).containsExactly(1, 1);
  }
}
