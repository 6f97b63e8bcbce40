package io.heliograph.tracestore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.ServiceCall;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The service graph agrees with a list of all calls, in however many pieces traces come. */
class ServiceGraphRandomizedTest {

  private record Pair(String from, String to) {}

  private record Sums(long calls, long errors, long durationNanos) {
    Sums plus(Sums other) {
      return new Sums(
          calls + other.calls, errors + other.errors, durationNanos + other.durationNanos);
    }
  }

  private final SplittableRandom random = Seeds.random("ServiceGraphRandomizedTest");
  private final RandomCalls traces = new RandomCalls(random);

  @Test
  void graph_afterAnyStage_agreesWithReference() {
    try (TestStore store = new TestStore(TestStore.SMALL, FaultFileSystem.create())) {
      for (int round = 0; round < 40; round++) {
        long start = RandomTraces.BASE_UNIX_NANOS + round * 1_000_000_000L;
        for (TracesData request : traces.trace(start)) {
          store.send(request);
          if (random.nextInt(20) == 0) {
            store.checkpoint();
          }
        }
        switch (random.nextInt(5)) {
          case 0 -> store.pass(Duration.ofMinutes(2));
          case 1 -> store.reopen();
          case 2 -> store.changeLanes(random);
          default -> store.tick();
        }
        store.tick();
        if (round % 3 != 0) {
          store.rollUp();
        }
        check(store, TimeRange.ALL);
        long from = RandomTraces.BASE_UNIX_NANOS + random.nextLong(40_000_000_000L);
        check(store, new TimeRange(from, from + random.nextLong(20_000_000_000L)));
      }
    }
  }

  private void check(TestStore store, TimeRange range) {
    Listing<ServiceCall> graph =
        store.read(budget ->
            store.store().red(TestStore.TENANT, budget).serviceGraph(Optional.empty(), range));
    assertThat(graph.outcome().warnings()).isEmpty();
    Map<Pair, Sums> expected =
        traces.calls().stream()
            .filter(call -> range.contains(call.startUnixNanos()))
            .collect(
                Collectors.toMap(
                    call -> new Pair(call.from(), call.to()),
                    call -> new Sums(1, call.isError() ? 1 : 0, call.durationNanos()),
                    Sums::plus));
    assertThat(sums(graph.entries())).isEqualTo(expected);
  }

  /** Compares by name, because a node's type depends on the other spans in the range. */
  private static Map<Pair, Sums> sums(List<ServiceCall> graph) {
    return graph.stream()
        .collect(
            Collectors.toMap(
                call -> new Pair(call.from().name(), call.to().name()),
                call ->
                    new Sums(
                        call.red().spanCount(),
                        call.red().errorCount(),
                        call.red().durationNanos()),
                Sums::plus));
  }
}
