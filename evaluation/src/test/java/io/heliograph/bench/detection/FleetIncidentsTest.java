package io.heliograph.bench.detection;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.demo.fleet.Fault;
import io.heliograph.demo.fleet.FaultKind;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Incident;
import io.heliograph.detection.detector.Detector;
import io.heliograph.testkit.Rounds;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The long form has 600 services and two healthy days, and takes about a quarter of an hour. */
@Tag("slow")
class FleetIncidentsTest {

  private final SimulatedSteps fleet = new SimulatedSteps(1, Rounds.of(60, 600));
  private final Detector detector = Detector.create(DetectorSettings.STANDARD);

  /** Returns the latest state of the incidents that opened in this time. */
  private Collection<Incident> run(int minutes) {
    long start = fleet.unixSeconds();
    Map<String, Incident> opened = new LinkedHashMap<>();
    while (fleet.unixSeconds() < start + 60L * minutes) {
      detector.step(fleet.next()).stream()
          .filter(one -> one.openedUnixSeconds() >= start)
          .forEach(one -> opened.put(one.id(), one));
    }
    return opened.values();
  }

  @Test
  void eachFault_isOneIncidentWithItsCause_thatIsResolvedWithinTenMinutes() {
    assertThat(run(40)).isEmpty();
    for (FaultKind kind : FaultKind.values()) {
      List<String> causes = fleet.simulation().begin(kind).stream().map(Fault::cause).toList();

      assertThat(run(7))
          .as(kind.label())
          .filteredOn(Incident::isOpen)
          .map(one -> one.cause().name())
          .containsExactlyInAnyOrderElementsOf(causes);

      fleet.simulation().end(kind);
      assertThat(run(10)).as("after " + kind.label()).isEmpty();
      assertThat(detector.incidents()).as("after " + kind.label()).isEmpty();
    }
  }

  /** {@code FleetStatesTest} has the same days, and allows the second of two incidents per day. */
  @Test
  void healthyFleet_hasAtMostOneIncidentPerDay() {
    Collection<Incident> first = healthyDay("first");
    detector.learnLimits(List.of()).forEach(detector::decide);
    Collection<Incident> trained = healthyDay("trained");

    assertThat(List.of(first, trained)).allMatch(day -> day.size() <= Rounds.of(0, 1));
  }

  private Collection<Incident> healthyDay(String name) {
    Collection<Incident> incidents = run(Rounds.of(30, 24 * 60));
    System.out.printf("%s day: %d incidents %s%n", name, incidents.size(), incidents);
    return incidents;
  }
}
