package io.heliograph.demo.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.demo.simulation.RandomValues;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FleetSimulationTest {
  private static final long START = 1_800_000_000_000_000_000L;
  private static final Fleet LARGE = Fleet.of(FleetShape.of(1, 600));

  private static FleetSimulation small(long seed, long start) {
    return new FleetSimulation(Fleet.of(FleetShape.of(seed, 60)), start);
  }

  private static List<FleetSpan> run(FleetSimulation simulation, int intervals) {
    return IntStream.range(0, intervals)
        .mapToObj(_ -> simulation.advance())
        .flatMap(List::stream)
        .toList();
  }

  @Test
  @Tag("slow")
  void the_largest_fleet_has_the_documented_shape() {
    FleetSimulation simulation = new FleetSimulation(LARGE, START);

    assertThat(LARGE.services().stream().map(Service::name).distinct()).hasSize(600);
    assertThat(LARGE.services().stream().flatMap(one -> one.operations().stream()))
        .hasSizeBetween(7_500, 9_000);
    assertThat(LARGE.services().stream().flatMap(one -> one.attributeKeys().stream()))
        .hasSizeBetween(1_900, 2_100);
    assertThat(simulation.pods()).hasSizeBetween(4_900, 5_100);
    assertThat(simulation.pods().stream().map(Pod::node).distinct()).hasSize(300);
    // Trace sizes are heavy-tailed, so the mean needs ten minutes.
    assertThat(IntStream.range(0, 120).map(_ -> simulation.advance().size()).sum() / 600)
        .isBetween(500, 610);
  }

  @Test
  void a_seed_repeats_its_spans_but_a_later_run_has_new_trace_ids() {
    List<FleetSpan> first = run(small(1, START), 2);

    assertThat(run(small(1, START), 2).toString()).isEqualTo(first.toString());
    assertThat(run(small(2, START), 2).toString()).isNotEqualTo(first.toString());
    assertThat(run(small(1, START + 1), 2))
        .hasSameSizeAs(first)
        .extracting(FleetSpan::traceId)
        .doesNotContain(first.getFirst().traceId());
  }

  @Test
  void each_span_arrives_once_in_the_interval_of_its_end() {
    FleetSimulation simulation = small(1, START);
    simulation.begin(FaultKind.DATABASE);
    Set<Long> ids = new HashSet<>(Set.of(0L));
    Set<Long> parents = new HashSet<>();

    for (int i = 0; i < 30; i++) {
      long from = simulation.nowUnixNanos();
      for (FleetSpan span : simulation.advance(i < 20 ? 1 : 0)) {
        assertThat(span.endUnixNanos()).isBetween(from, simulation.nowUnixNanos());
        assertThat(ids.add(span.id())).isTrue();
        parents.add(span.parentId());
      }
    }

    assertThat(parents).isNotEmpty().allMatch(ids::contains);
  }

  @ParameterizedTest
  @EnumSource
  void a_fault_spreads_to_callers_in_production_until_it_ends(FaultKind kind) {
    FleetSimulation simulation = new FleetSimulation(LARGE, START);

    List<Fault> faults = simulation.begin(kind);
    List<FleetSpan> during = run(simulation, 12);
    simulation.end(kind);
    long end = simulation.nowUnixNanos();

    for (Fault fault : faults) {
      List<FleetSpan> affected =
          during.stream().filter(span -> fault.equals(span.fault())).toList();
      assertThat(affected).allMatch(span -> span.pod().environment() == Environment.PRODUCTION);
      assertThat(affected.stream().map(span -> span.pod().service()).distinct())
          .hasSizeGreaterThan(1);
      if (fault.errorRatio() > 0) {
        assertThat(affected).allMatch(FleetSpan::isFailed);
      } else {
        assertThat(affected.stream().mapToLong(FleetSpan::selfNanos).max().orElseThrow())
            .isGreaterThan(150_000_000);
      }
    }
    assertThat(run(simulation, 2))
        .filteredOn(span -> span.parentId() == 0 && span.startUnixNanos() >= end)
        .isNotEmpty()
        .allMatch(span -> span.fault() == null);
  }

  @Test
  void a_deploy_replaces_staging_first_and_keeps_the_zones() {
    Deployments deployments = new Deployments(LARGE, new RandomValues(1), START);
    Service service = LARGE.services().getFirst();
    List<Pod> before = List.copyOf(deployments.of(service, Environment.PRODUCTION));

    deployments.deploy(service, START);
    deployments.advanceTo(START);
    String version = deployments.of(service, Environment.STAGING).getFirst().version();
    assertThat(deployments.of(service, Environment.PRODUCTION))
        .isEqualTo(before)
        .noneMatch(pod -> pod.version().equals(version));

    deployments.advanceTo(START + Duration.ofMinutes(5).toNanos());
    assertThat(deployments.of(service, Environment.PRODUCTION))
        .allMatch(pod -> pod.version().equals(version))
        .extracting(pod -> pod.node().zone())
        .isEqualTo(before.stream().map(pod -> pod.node().zone()).toList());
  }

  @Test
  void a_size_that_is_no_number_of_namespaces_is_rejected() {
    assertThatThrownBy(() -> FleetShape.of(1, 70))
        .hasMessage("70 services (expected: a multiple of 20 from 60 to 600)");
  }
}
