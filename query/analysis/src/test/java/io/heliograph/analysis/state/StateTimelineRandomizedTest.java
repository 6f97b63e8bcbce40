package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.WorkSteps.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.analysis.state.SimulatedService.Fault;
import io.heliograph.analysis.state.SimulatedService.Kind;
import io.heliograph.api.v1.ListStatesRequest;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.SubjectState.State;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each kind of service with each fault, at rates from one run an hour to 100 requests a second. As
 * with an SDK, a span is sent when it has ended.
 */
@Tag("slow")
class StateTimelineRandomizedTest {

  private static final int ROUNDS = Rounds.of(1, 10);

  private final SplittableRandom random = Seeds.random("StateTimelineRandomizedTest");
  private final List<String> wrong = new ArrayList<>();
  private int faultsFound;

  @Test
  void state_shows_each_fault_with_enough_evidence_and_no_other(@TempDir Path directory) {
    for (int round = 0; round < ROUNDS; round++) {
      try (QueryFixture server = AnalysisFixture.server(directory.resolve("round-" + round))) {
        observe(server, Telemetry.START_UNIX_NANOS + random.nextLong(60 * MINUTE));
      }
    }
    assertThat(wrong).isEmpty();
    assertThat(faultsFound).isGreaterThan(50 * ROUNDS);
  }

  private Map<String, SimulatedService> services(long start) {
    Map<String, SimulatedService> services = new TreeMap<>();
    for (Kind kind : Kind.values()) {
      for (Fault fault : List.of(Fault.values())) {
        boolean areNamesakes = random.nextBoolean();
        for (Fault own : List.of(fault, Fault.NONE)) {
          // From an hour to a second.
          long interval = Math.round(60 * MINUTE / Math.pow(3600, random.nextDouble()));
          services.put(
              (areNamesakes ? "n%2$d/s%1$d" : "s%d-%d")
                  .formatted(services.size() / 2, services.size() % 2),
              new SimulatedService(random, kind, own, interval, start));
        }
      }
    }
    Fault any = List.of(Fault.values()).get(random.nextInt(Fault.values().length - 1));
    services.put("busy", new SimulatedService(random, Kind.SERVER, any, MINUTE / 6_000, start));
    services.put("hourly", new SimulatedService(random, Kind.JOB, any, 60 * MINUTE, start));
    return services;
  }

  private void observe(QueryFixture server, long start) {
    Map<String, SimulatedService> services = services(start);
    server.clock.advance(Duration.ofNanos(start - Telemetry.START_UNIX_NANOS));
    for (long time = start; time < start + SimulatedService.OBSERVED; time += MINUTE) {
      send(server, services, time == start ? 0 : time - MINUTE, time);
      if (time == start) {
        server.checkpoint();
        server.tick();
        AnalysisFixture.rollUp(server);
      }
      server.server.detection.now = Instant.EPOCH.plusNanos(time);
      Map<String, SubjectState> states = new HashMap<>();
      server
          .stub(StateServiceGrpc.StateServiceBlockingStub.class)
          .listStates(ListStatesRequest.getDefaultInstance())
          .getStatesList()
          .forEach(one -> states.put(one.getNode().getName(), one));
      for (var service : services.entrySet()) {
        check(
            service.getValue(),
            states.getOrDefault(service.getKey(), SubjectState.getDefaultInstance()),
            time);
      }
      server.clock.advance(Duration.ofMinutes(1));
    }
  }

  private static void send(
      QueryFixture server, Map<String, SimulatedService> services, long from, long until) {
    services.forEach((name, service) -> {
      List<Span> ended =
          service.spans.stream()
              .filter(one -> one.getEndTimeUnixNano() >= from && one.getEndTimeUnixNano() < until)
              .toList();
      TracesData.Builder data = TracesData.newBuilder();
      data.addResourceSpansBuilder()
          .setResource(resource(name))
          .addScopeSpansBuilder()
          .addAllSpans(ended);
      if (!ended.isEmpty()) {
        server.send(Signal.TRACES, QueryFixture.TENANT, data.build());
      }
    });
    server.tick();
  }

  private static Resource resource(String name) {
    int slash = name.indexOf('/');
    Resource plain = Telemetry.resource(name.substring(slash + 1));
    return slash < 0
        ? plain
        : plain.toBuilder()
            .addAttributes(Telemetry.text("service.namespace", name.substring(0, slash)))
            .build();
  }

  private void check(SimulatedService service, SubjectState found, long time) {
    Optional<State> required = service.required(time);
    boolean isAbnormal =
        List.of(State.STATE_SILENT, State.STATE_FAILING, State.STATE_SLOW)
            .contains(found.getState());
    if (service.isHealthy(time)
        ? isAbnormal
        : !required.orElse(found.getState()).equals(found.getState())) {
      wrong.add(
          "%s: %s %s\n".formatted(service.describe(time), found.getState(), found.getReason()));
    }
    faultsFound += required.isPresent() ? 1 : 0;
  }
}
