package io.heliograph.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.heliograph.detection.Traffic.Change;
import io.heliograph.detection.detector.Detector;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An incident from its first minutes to its end. */
class RecoveryTest {

  private static final int MINUTE = 6;

  private final Detector detector = Detector.create(DetectorSettings.STANDARD);
  private final Traffic traffic =
      new Traffic(1)
          .with("shop", "order", 20)
          .with("payment", "charge", 20)
          .calling("shop", "payment");

  @BeforeEach
  void train() {
    traffic.feed(detector, Traffic.DAY);
  }

  private List<Incident> payment(Change change, int steps) {
    traffic.change("payment", "charge", change);
    return traffic.feed(detector, steps);
  }

  private Incident incident() {
    assertThat(detector.incidents()).hasSize(1);
    return detector.incidents().getFirst();
  }

  @Test
  void findings_haveTheCurrentValues_worstFirst() {
    payment(new Change(1, 0, 3), 20 * MINUTE);
    assertThat(incident().findings().getFirst().seen()).isBetween(0.055, 0.065);

    payment(new Change(1, 0.3, 9), MINUTE);

    List<Finding> findings = incident().findings();
    assertThat(findings)
        .extracting(Finding::signal)
        .containsExactly(DetectionSignal.ERRORS, DetectionSignal.DURATION);
    assertThat(findings.getFirst().seen()).isBetween(0.26, 0.35);
    assertThat(findings.getLast().seen()).isBetween(0.17, 0.19);
  }

  @Test
  void callersErrors_areWorseThanTheRootsLatency_butNotThanItsErrors() {
    traffic.change("shop", "order", new Change(1, 0.4, 1));
    payment(new Change(1, 0, 5), 2 * MINUTE);
    assertThat(incident().root()).isEqualTo("payment");
    assertThat(incident().worst().orElseThrow().operation().service()).isEqualTo("shop");

    payment(new Change(1, 0.1, 5), 2 * MINUTE);
    assertThat(incident().worst().orElseThrow().operation().service()).isEqualTo("payment");
  }

  @Test
  void faultAfterACallerHasRecovered_isANewIncident_withItsOwnStart() {
    traffic.change("shop", "order", new Change(1, 0, 3));
    traffic.feed(detector, MINUTE);
    traffic.change("shop", "order", Change.NONE);
    traffic.feed(detector, 2 * MINUTE);
    long recovered = incident().endUnixSeconds();
    assertThat(recovered).isPositive();

    payment(new Change(1, 0.3, 1), MINUTE);

    assertThat(detector.incidents()).extracting(Incident::root).containsExactly("shop", "payment");
    assertThat(detector.incidents().getLast().startUnixSeconds()).isGreaterThan(recovered);
  }

  @Test
  void callerWithFewCalls_recoversWithTheCause_andDoesNotLeadWithNormalValues() {
    traffic.with("batch", "run", 0.5).calling("batch", "payment");
    traffic.feed(detector, 45 * MINUTE);
    traffic.change("batch", "run", new Change(1, 0.06, 1));
    payment(new Change(1, 0.1, 1), 10 * MINUTE);
    traffic.change("batch", "run", Change.NONE);

    long end = traffic.unixSeconds();
    assertThat(incident().findings()).map(Finding::service).contains("batch");
    payment(Change.NONE, MINUTE);

    for (int step = 0; step < 4 * MINUTE - 1; step++) {
      payment(Change.NONE, 1);
      Finding worst = incident().worst().orElseThrow();
      assertThat(incident().endUnixSeconds()).isEqualTo(end);
      assertThat(worst.seen()).isGreaterThan(worst.baselineHigh());
    }
  }

  static Stream<Change> faults() {
    return Stream.of(
        new Change(1, 0.11, 8),
        new Change(1, 1, 1),
        new Change(1, 0.04, 1),
        new Change(1, 0, 1.5),
        new Change(0.3, 0, 1),
        new Change(0, 0, 1));
  }

  @ParameterizedTest
  @MethodSource("faults")
  @Tag("slow")
  void incident_endsWithTheFault_andClosesFiveMinutesLater(Change fault) {
    long start = traffic.unixSeconds();
    payment(fault, 27 * MINUTE);
    assertThat(incident().endUnixSeconds()).isZero();
    long end = traffic.unixSeconds();

    List<Incident> changes = payment(Change.NONE, 60 * MINUTE);

    assertThat(changes).extracting(Incident::isOpen).containsExactly(true, false);
    assertThat(changes).extracting(Incident::endUnixSeconds).containsOnly(end);
    assertThat(changes.getLast().startUnixSeconds()).isBetween(start - 30, start);
    assertThat(changes.getLast().closedUnixSeconds()).isBetween(end + 290, end + 300);
  }

  @Test
  void slowdownBelowTheMinimumChange_isARecovery_andTheFindingCoversTheWholeAnomaly() {
    payment(new Change(1, 0, 4), 15 * MINUTE);
    payment(new Change(1, 0, 16), 15 * MINUTE);

    Incident closed = payment(new Change(1, 0, 1.05), 6 * MINUTE).getLast();

    assertThat(closed.isOpen()).isFalse();
    assertThat(closed.findings().getFirst().seen()).isBetween(0.15, 0.17);
    assertThat(traffic.feed(detector, 60 * MINUTE)).isEmpty();
  }

  @Test
  void driftBelowTheThreshold_doesNotMoveTheStart() {
    assertThat(payment(new Change(1, 0, 1.07), 3 * MINUTE)).isEmpty();
    long start = traffic.unixSeconds();

    payment(new Change(1, 0, 3), MINUTE);

    assertThat(incident().startUnixSeconds()).isEqualTo(start);
  }

  @Test
  void smallerFault_isNoRecovery() {
    payment(new Change(1, 0.6, 1), 10 * MINUTE);

    assertThat(payment(new Change(1, 0.05, 1), 20 * MINUTE)).isEmpty();

    assertThat(incident().findings().getFirst().seen()).isBetween(0.03, 0.08);
  }

  @Test
  void relapse_continuesTheIncident() {
    payment(new Change(1, 0.2, 1), 10 * MINUTE);
    payment(Change.NONE, 4 * MINUTE);
    Incident recovered = incident();
    assertThat(recovered.endUnixSeconds()).isPositive();

    assertThat(payment(new Change(1, 0.2, 1), 10 * MINUTE))
        .extracting(Incident::id, Incident::endUnixSeconds)
        .containsExactly(tuple(recovered.id(), 0L));
  }

  @Test
  void serviceInTraining_joinsAnIncidentOfItsCallee_butOpensNoneForFewErrors() {
    traffic.with("batch", "run", 50).with("mail", "send", 50).calling("batch", "payment");
    traffic.feed(detector, 60 * MINUTE);
    traffic.change("batch", "run", new Change(1, 0.012, 1));
    traffic.change("mail", "send", new Change(1, 0.012, 1));
    assertThat(traffic.feed(detector, MINUTE)).isEmpty();

    payment(new Change(1, 0.2, 1), 30 * MINUTE);
    assertThat(incident().alerts())
        .extracting(ServiceAlert::service, ServiceAlert::isRecovered)
        .containsExactly(tuple("payment", false), tuple("batch", false));

    payment(Change.NONE, 6 * MINUTE);
    assertThat(detector.incidents()).isEmpty();
  }

  @Test
  void grossFailureThatOutlastsTheCause_getsItsOwnIncident() {
    traffic.with("batch", "run", 5).calling("batch", "payment");
    traffic.feed(detector, 20 * MINUTE);
    payment(new Change(1, 0.2, 1), 2 * MINUTE);
    traffic.change("batch", "run", new Change(1, 0.5, 1));
    traffic.feed(detector, 2 * MINUTE);

    payment(Change.NONE, 10 * MINUTE);
    assertThat(incident().alerts())
        .extracting(ServiceAlert::service, ServiceAlert::isOpen)
        .containsExactly(tuple("batch", true));
  }

  @Test
  void restoredState_recoversAtTheSameStep() {
    payment(new Change(1, 0.2, 3), 10 * MINUTE);
    payment(Change.NONE, 3);
    Detector restored = Detector.decode(DetectorSettings.STANDARD, detector.encode());

    List<Incident> changes = new ArrayList<>();
    for (int i = 0; i < 6 * MINUTE; i++) {
      Step step = traffic.next();
      List<Incident> changed = detector.step(step);
      assertThat(restored.step(step)).isEqualTo(changed);
      assertThat(restored.incidents()).isEqualTo(detector.incidents());
      changes.addAll(changed);
    }

    assertThat(changes).hasSize(2);
    assertThat(restored.encode()).isEqualTo(detector.encode());
  }
}
