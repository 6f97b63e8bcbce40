package io.heliograph.detection;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.detection.Traffic.Change;
import io.heliograph.detection.detector.Detector;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each deployment environment has its own baselines. */
class EnvironmentsTest {

  private static final int MINUTE = 6;
  private static final Change FAILING = new Change(1, 0.3, 1);
  private static final Change SILENT = new Change(0, 0, 1);

  private final Traffic traffic = new Traffic(1);
  private Detector detector = Detector.create(DetectorSettings.STANDARD);

  private void train(int steps, String... services) {
    List.of(services).forEach(service -> traffic.with(service, "get", 5));
    assertThat(traffic.feed(detector, steps)).isEmpty();
    detector = Detector.decode(DetectorSettings.STANDARD, detector.encode());
  }

  private void change(Change change, String... services) {
    List.of(services).forEach(service -> traffic.change(service, "get", change));
  }

  private List<String> openAfter(int steps) {
    traffic.feed(detector, steps);
    return detector.incidents().stream()
        .map(one -> one.root() + "@" + one.cause().environment())
        .toList();
  }

  private List<String> baselines() {
    return detector.health().stream().map(one -> one.service() + "@" + one.environment()).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "shop@production, shop@staging",
    "shop@, shop@staging",
    "shop@prod-us, shop@prod-eu",
    "shop@qa, shop@dev"
  })
  void loadTest_doesNotDiluteAFaultInAnotherEnvironment(String failing, String loaded) {
    train(30 * MINUTE, failing, loaded);
    change(new Change(200, 0, 1), loaded);
    change(FAILING, failing);

    assertThat(openAfter(2 * MINUTE)).containsExactly(failing);
    assertThat(detector.incidents().getFirst().findings())
        .map(Finding::operation)
        .containsOnly(Traffic.operation(failing, "get"));
  }

  @Test
  void sameFaultInTwoEnvironments_isTwoIncidents_alsoAfterARename() {
    train(30 * MINUTE, "shop@prod", "shop@qa");
    change(new Change(1, 1, 1), "shop@prod", "shop@qa");

    assertThat(openAfter(2 * MINUTE)).containsExactly("shop@prod", "shop@qa");
    assertThat(detector.incidents()).map(Incident::id).doesNotHaveDuplicates();
    detector = detector.renamed(Map.of("shop", "eu/shop"));
    assertThat(baselines()).containsExactlyInAnyOrder("eu/shop@prod", "eu/shop@qa");
  }

  @Test
  void servicesThatDisagreeOnTheNameOfProduction_shareAnIncident() {
    traffic.calling("web", "cart").calling("cart", "ledger");
    train(30 * MINUTE, "web@prod", "cart@production", "ledger@", "web@staging");
    change(FAILING, "web@prod", "cart@production", "ledger@");

    assertThat(openAfter(3 * MINUTE)).containsExactly("ledger@");
    assertThat(detector.incidents().getFirst().findings())
        .map(one -> one.operation().environment())
        .containsOnly("", "prod", "production");
  }

  @Test
  void deployThatNamesTheEnvironment_keepsTheBaselines() {
    train(Traffic.DAY + 60 * MINUTE, "shop@");
    change(SILENT, "shop@");
    train(30 * MINUTE, "shop@production");

    assertThat(baselines()).containsExactly("shop@production");
    assertThat(detector.health().getFirst().trainingEndUnixSeconds()).isZero();
  }

  /** Two busy services and a quiet one move, with equal shares in each of so many steps. */
  @ParameterizedTest
  @CsvSource({
    "'', staging, 1",
    "'', staging, 60",
    "prod, production, 1",
    "prod, production, 180",
    "staging, qa, 12"
  })
  void trafficThatMovesToAnotherEnvironment_isNoDrop(String from, String to, int steps) {
    Map<String, Double> rates = Map.of("a@", 50.0, "b@", 2.0, "c@", 0.05);
    new TreeMap<>(rates).forEach((service, rate) -> traffic.with(service + from, "get", rate));
    train(Traffic.DAY + 60 * MINUTE);
    new TreeMap<>(rates).forEach((service, rate) -> traffic.with(service + to, "get", rate));

    for (int i = 1; i <= steps; i++) {
      change(new Change(1 - (double) i / steps, 0, 1), "a@" + from, "b@" + from, "c@" + from);
      change(new Change((double) i / steps, 0, 1), "a@" + to, "b@" + to, "c@" + to);
      assertThat(traffic.feed(detector, 1)).as("step %d", i).isEmpty();
    }
    train(180 * MINUTE);

    change(FAILING, "a@" + to);
    assertThat(openAfter(2 * MINUTE)).containsExactly("a@" + to);
  }

  /** The other environment has six times the traffic, and swings by a fraction every 2 minutes. */
  @ParameterizedTest
  @CsvSource({"0, 7, false", "0, 6, true", "0.15, 7, true"})
  void smallGain_isAMove_onlyInASteadyEnvironment(double swing, int factor, boolean isDrop) {
    traffic.with("shop@prod-us", "get", 50).with("shop@prod-eu", "get", 300);
    for (int i = 0; i < 25 * 30; i++) {
      change(new Change(1 + (i % 2 == 0 ? swing : -swing), 0, 1), "shop@prod-eu");
      traffic.feed(detector, 2 * MINUTE);
    }
    detector = Detector.decode(DetectorSettings.STANDARD, detector.encode());

    change(SILENT, "shop@prod-us");
    change(new Change(factor / 6.0, 0, 1), "shop@prod-eu");

    assertThat(traffic.feed(detector, 10 * MINUTE).isEmpty()).isEqualTo(!isDrop);
    assertThat(openAfter(1)).isEqualTo(isDrop ? List.of("shop@prod-us") : List.of());
  }

  @Test
  void failover_isNoDrop_butAnOutageAfterItIs() {
    train(Traffic.DAY + 60 * MINUTE, "shop@prod-us", "shop@prod-eu");
    change(SILENT, "shop@prod-us");
    change(new Change(2, 0, 1), "shop@prod-eu");
    train(10 * MINUTE);

    change(SILENT, "shop@prod-eu");
    assertThat(openAfter(2 * MINUTE)).contains("shop@prod-eu");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 12, 60})
  void stagingThatLeavesTheUnnamedSpans_doesNotMakeProductionLookSlow(int steps) {
    train(Traffic.DAY + 60 * MINUTE, "shop@");
    traffic.with("shop@prod", "get", 1).with("shop@staging", "get", 4);

    for (int i = 1; i <= steps; i++) {
      double moved = (double) i / steps;
      change(new Change(1 - moved, 0, 1), "shop@");
      change(new Change(moved, 0, 4), "shop@prod");
      change(new Change(moved, 0, 0.7), "shop@staging");
      assertThat(traffic.feed(detector, 1)).as("step %d", i).isEmpty();
    }
    train(60 * MINUTE);
  }

  /** Staging has had the traffic of production for some minutes, and then multiplies it. */
  @ParameterizedTest
  @CsvSource({"60, 1", "25, 1", "60, 50"})
  void outage_isADrop_whateverElseHappensInStaging(int minutes, int factor) {
    train(Traffic.DAY + 60 * MINUTE, "shop@prod");
    train(minutes * MINUTE, "shop@staging");
    change(new Change(factor, 0, 1), "shop@staging");
    change(SILENT, "shop@prod");

    assertThat(openAfter(2 * MINUTE)).containsExactly("shop@prod");
  }

  @Test
  void noiseInStaging_raisesOnlyItsThreshold() {
    train(MINUTE, "shop@prod", "shop@staging");
    long now = traffic.unixSeconds();
    detector.decide(new Decision.Noise(now, "shop", "staging", 3, now + 600));
    traffic.feed(detector, 1);

    assertThat(detector.health())
        .allMatch(one -> one.limit() == (one.environment().equals("staging") ? 3 : 1));
  }

  @Test
  void missingSpans_areOneIncident_ofTheEnvironmentsThatLackThem() {
    train(Traffic.DAY + 60 * MINUTE, "a@prod", "b@prod", "a@qa", "b@qa");

    change(SILENT, "a@prod", "b@prod", "a@qa", "b@qa");
    assertThat(openAfter(3 * MINUTE)).containsExactly("@");
    change(Change.NONE, "a@prod", "b@prod", "a@qa", "b@qa");
    assertThat(openAfter(10 * MINUTE)).isEmpty();

    change(SILENT, "a@prod", "b@prod");
    assertThat(openAfter(10 * MINUTE)).containsExactly("@prod");
    change(Change.NONE, "a@prod", "b@prod");
    assertThat(openAfter(10 * MINUTE)).isEmpty();

    change(SILENT, "a@qa", "b@qa");
    assertThat(openAfter(10 * MINUTE)).containsExactly("@qa");
    assertThat(openAfter(Traffic.DAY)).as("the environment was removed").isEmpty();
  }

  @Test
  void removedMainEnvironment_endsItsIncidentAfterADay() {
    train(Traffic.DAY + 60 * MINUTE, "a@blue", "b@blue", "a@green");
    change(SILENT, "a@blue", "b@blue");

    assertThat(openAfter(10 * MINUTE)).containsExactly("@blue");
    assertThat(openAfter(Traffic.DAY)).isEmpty();
  }

  @Test
  void staging_leavesTheMemoryThatProductionNeeds() {
    detector.limitMemory(4 * (10 << 10));
    train(MINUTE, "a@prod", "a@staging", "b@staging", "c@staging");
    detector.limitMemory(4 * (10 << 10));
    train(MINUTE, "b@prod");

    assertThat(baselines()).containsExactlyInAnyOrder("a@prod", "b@prod", "a@staging", "b@staging");
    assertThat(detector.operationsOmitted()).isOne();
  }
}
