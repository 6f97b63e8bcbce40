package io.heliograph.detection.location;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import io.heliograph.base.location.Location;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.heliograph.detection.model.State;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Thirty services have six pods each, on 18 nodes in three zones. A pod gets a request per step.
 */
@Tag("slow")
class LocationMonitorTest {
  private static final class Pod {
    int service;
    int node;
    String environment = "production";
    double millis = 10;
    double errorRatio = 0.002;
    int weight = 1;
  }

  private static final Consumer<Pod> SLOW_NODE = pod -> pod.millis *= pod.node == 4 ? 20 : 1;
  private static final Consumer<Pod> FAILING_ZONE =
      pod -> pod.errorRatio += pod.node % 3 == 2 ? 0.3 : 0;

  private final Random random = new Random(1);
  private final LocationMonitor monitor = new LocationMonitor();

  private Step step(Consumer<Pod> change) {
    List<Step.Counts> counts = new ArrayList<>();
    List<Step.Placement> placements = new ArrayList<>();
    for (int i = 0; i < 180; i++) {
      Pod pod = new Pod();
      pod.service = i / 6;
      pod.node = (pod.service + i % 6) % 18;
      change.accept(pod);
      Operation instance = Operation.Role.INSTANCE.of("service-" + pod.service, "pod-" + i);
      counts.add(
          new Step.Counts(
              instance,
              pod.weight,
              random.nextDouble() < pod.errorRatio ? pod.weight : 0,
              pod.weight * random.nextGaussian(Math.log(pod.millis), 0.6)));
      placements.add(
          new Step.Placement(
              instance,
              pod.environment,
              List.of(
                  new Location(Location.Kind.ZONE, "zone-" + pod.node % 3),
                  new Location(Location.Kind.NODE, "node-" + pod.node))));
    }
    return new Step(0, counts, List.of(), List.of()).withPlacements(placements);
  }

  /** Returns the anomalies of any of the steps. */
  private Set<String> run(int steps, Consumer<Pod> change) {
    Set<String> found = new HashSet<>();
    for (int i = 0; i < steps; i++) {
      monitor.step(step(change), true);
      monitor.anomalies().forEach(one -> found.add(one.location().name() + " " + one.effect()));
    }
    return found;
  }

  @Test
  void slowNode_isFoundWithoutItsZone_forAsLongAsItIsSlow() {
    assertThat(run(40, _ -> {})).isEmpty();
    assertThat(run(4, SLOW_NODE)).containsExactly("node-4 LATENCY");
    run(200, SLOW_NODE);
    assertThat(monitor.anomalies().getFirst().services()).hasSize(11);
    run(18, _ -> {});
    assertThat(monitor.anomalies()).isEmpty();
  }

  @Test
  void failingZone_explainsNeitherANodeElsewhereNorAServiceThatFailsEverywhere() {
    run(40, _ -> {});
    Consumer<Pod> all =
        FAILING_ZONE
            .andThen(SLOW_NODE)
            .andThen(pod -> pod.errorRatio += pod.service == 7 ? 0.7 : 0);

    assertThat(run(12, all)).containsExactlyInAnyOrder("zone-2 ERRORS", "node-4 LATENCY");
    assertThat(monitor.anomalies())
        .allSatisfy(one -> assertThat(one.services()).doesNotContain("service-7"));
  }

  @Test
  void oneBadPod_aFaultOfAllPods_andSampledErrors_blameNoLocation() {
    run(40, _ -> {});
    assertThat(run(20, pod -> pod.errorRatio = pod.service == 3 && pod.node == 4 ? 1 : 0))
        .isEmpty();
    assertThat(run(20, pod -> pod.millis *= 30)).isEmpty();
    assertThat(
            run(
                30,
                pod -> {
                  pod.weight = 100;
                  pod.errorRatio = 0.05;
                }))
        .isEmpty();
  }

  @Test
  void nodeThatHasAlwaysBeenSlower_isNormal() {
    assertThat(run(60, SLOW_NODE)).isEmpty();
  }

  @Test
  void podsOfAnotherEnvironment_areNoPeers() {
    run(40, _ -> {});
    assertThat(
            run(
                20,
                SLOW_NODE.andThen(
                    pod -> pod.environment = pod.node == 4 ? "staging" : "production")))
        .isEmpty();
  }

  @Test
  void restoredMonitor_continuesIdentically() {
    run(40, _ -> {});
    run(8, FAILING_ZONE);
    LocationMonitor restored = new LocationMonitor();
    restored.transfer(State.reading(ByteStreams.newDataInput(encoded(monitor))));
    assertThat(restored.anomalies()).isNotEmpty().isEqualTo(monitor.anomalies());

    Step next = step(FAILING_ZONE);
    monitor.step(next, true);
    restored.step(next, true);
    assertThat(encoded(restored)).isEqualTo(encoded(monitor));
  }

  @Test
  void forgottenService_leavesTheState() {
    run(40, _ -> {});
    run(8, FAILING_ZONE);
    monitor.forget("service-17"::equals);
    assertThat(encoded(monitor)).asString().contains("service-18").doesNotContain("service-17");
  }

  private static byte[] encoded(LocationMonitor monitor) {
    ByteArrayDataOutput out = ByteStreams.newDataOutput();
    monitor.transfer(State.writing(out));
    return out.toByteArray();
  }
}
