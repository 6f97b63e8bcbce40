package io.heliograph.analysis.host;

import static io.heliograph.query.QueryFixture.TENANT;
import static io.heliograph.query.Telemetry.START_UNIX_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.Ticks;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The placements from summaries equal those of the items that were sent and not deleted. */
class PlacementsRandomizedTest {

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final int MINUTES = 30;
  private static final int SHARDS = 2;
  private static final List<String> ENVIRONMENTS = List.of("", "stage0", "stage1");

  private record Item(Signal signal, Placement placement, String environment, long minute) {}

  private final SplittableRandom random = Seeds.random("PlacementsRandomizedTest");
  private final List<Item> items = new ArrayList<>();
  private int spans;

  @Test
  void summaries_equalTheItems_withLateDataAndDeletions(@TempDir Path directory) {
    try (ShardedFixture cluster = AnalysisFixture.cluster(directory, SHARDS)) {
      cluster.advance(Duration.ofMinutes(MINUTES));
      int placements = 0;
      for (int round = 0; round < Rounds.of(3, 40); round++) {
        send(cluster);
        cluster.checkpoint();
        cluster.forEachServer(AnalysisFixture::rollUp);
        if (round % 3 == 1) {
          send(cluster);
        } else if (round % 3 == 2) {
          deleteRecords(cluster, name("service", 4));
        }
        for (int i = 0; i < 4; i++) {
          long time = time();
          String environment = ENVIRONMENTS.get(random.nextInt(ENVIRONMENTS.size()));
          List<Placement> expected = expected(time, environment);
          assertThat(read(cluster, time, environment))
              .containsExactlyInAnyOrderElementsOf(expected);
          placements += expected.size();
        }
      }
      assertThat(placements).isGreaterThan(20);
    }
  }

  private List<Placement> expected(long time, String environment) {
    return items.stream()
        .filter(item -> item.minute <= time / MINUTE && item.minute >= time / MINUTE - 15)
        .filter(item -> environment.isEmpty() || item.environment.equals(environment))
        .map(Item::placement)
        .distinct()
        .toList();
  }

  private void send(ShardedFixture cluster) {
    LogsData.Builder logs = LogsData.newBuilder();
    TracesData.Builder traces = TracesData.newBuilder();
    for (int i = 0; i < 8; i++) {
      long time = time();
      logs.addResourceLogsBuilder()
          .setResource(resource(Signal.LOGS, time))
          .addScopeLogsBuilder()
          .addLogRecordsBuilder()
          .setTimeUnixNano(time);
      long start = time();
      traces
          .addResourceSpansBuilder()
          .setResource(resource(Signal.TRACES, start))
          .addScopeSpansBuilder()
          .addSpansBuilder()
          .setTraceId(Telemetry.traceId(++spans))
          .setSpanId(ByteString.copyFromUtf8("12345678"))
          .setStartTimeUnixNano(start)
          .setEndTimeUnixNano(start + 1);
    }
    cluster.send(random.nextInt(SHARDS), Signal.LOGS, TENANT, logs.build());
    cluster.send(random.nextInt(SHARDS), Signal.TRACES, TENANT, traces.build());
    cluster.tick();
  }

  /** Draws the resource of an item, and remembers the item. */
  private Resource resource(Signal signal, long time) {
    Map<String, String> values = new TreeMap<>(Map.of("service.name", name("service", 4)));
    for (String key : List.of("host.name", "k8s.node.name", "k8s.pod.name", "process.command")) {
      if (random.nextBoolean()) {
        values.put(key, name(key.replace('.', '-'), 20));
      }
    }
    String environment = name("stage", 2);
    values.put("deployment.environment" + (random.nextBoolean() ? ".name" : ""), environment);
    Placement placement = Placement.of(key -> values.getOrDefault(key, ""));
    items.add(new Item(signal, placement, environment, time / MINUTE));
    Resource.Builder resource = Resource.newBuilder();
    values.forEach((key, value) -> resource.addAttributes(Telemetry.text(key, value)));
    return resource.build();
  }

  private String name(String prefix, int count) {
    return prefix + random.nextInt(count);
  }

  private long time() {
    return START_UNIX_NANOS + random.nextLong(MINUTES * MINUTE);
  }

  private void deleteRecords(ShardedFixture cluster, String service) {
    items.removeIf(item -> item.signal == Signal.LOGS && item.placement.service().equals(service));
    var request = DeleteLogRecordsRequest.newBuilder().setQuery("service:" + service).build();
    var _ =
        Ticks.until(
            AdminServiceGrpc.newFutureStub(cluster.front().channel()).deleteLogRecords(request),
            cluster::tick);
  }

  private static Set<Placement> read(ShardedFixture cluster, long time, String environment) {
    var limits = new SearchBudget.Limits(QueryFixture.TIMEOUT, 1 << 30, 1 << 30);
    List<Warning> warnings = new ArrayList<>();
    try (SearchBudget budget = new SearchBudget(limits, new MemoryBudget(1 << 30), () -> 0)) {
      Call call = new Call(TenantScope.all(TENANT), budget);
      Set<Placement> found =
          new Placements(cluster.front().shards())
              .at(call, time / 1_000_000, environment, "", warnings);
      assertThat(warnings).isEmpty();
      return found;
    }
  }
}
