package io.heliograph.server.differential;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.heliograph.analysis.Analyses;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.server.differential.CaseFile.Block;
import io.heliograph.server.differential.ResponseTrees.Failure;
import io.heliograph.server.differential.SimulatedLogs.Export;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.otlp.SentPoint;
import io.heliograph.testkit.otlp.SentRecord;
import io.heliograph.testkit.otlp.SentSpan;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the real router, shard map and coordinator under seeded faults: rejected parts, lost
 * acknowledgements, stale maps, and dead and lagging replicas. A single server gets every frame
 * that a topic stores. Each answer must equal that server's, be marked as incomplete, or fail.
 */
@Tag("slow")
class ShardSimulationTest {

  private static final QueryFixture.Setup SETUP =
      QueryFixture.Setup.DEFAULT.with(_ -> Analyses.features());

  private enum Outcome {
    EQUAL,
    MARKED,
    FAILED
  }

  private static final int SHARDS = 4;
  private static final int QUERIES_PER_TICK = 3;

  /** Enough for two periods of points to start. */
  private static final int TICKS = Rounds.of(24, Shop.TICKS);

  private static final List<Block> QUERIES = CaseFile.read("simulation");

  private final Multiset<Outcome> outcomes = EnumMultiset.create(Outcome.class);

  @Test
  void every_response_is_correct_or_marked_or_fails(@TempDir Path directory) throws IOException {
    SplittableRandom seeds = Seeds.random("shard simulation");
    for (int i = 0; i < Integer.getInteger("heliograph.test.histories", Rounds.of(1, 100)); i++) {
      Path own = directory.resolve("history-" + i);
      try (QueryFixture single =
              new QueryFixture(Files.createDirectories(own.resolve("single")), SETUP);
          ShardedFixture cluster = new ShardedFixture(own, SHARDS, 2, SETUP);
          Endpoint reference = Endpoint.withoutRecordIds("one server", single.port());
          Endpoint front = Endpoint.withoutRecordIds("history " + i, cluster.front().port())) {
        new History(seeds.split(), single, cluster, reference, front).run();
      }
    }

    assertThat(outcomes.elementSet()).as("%s", outcomes).containsExactly(Outcome.values());
  }

  private final class History {

    private final SplittableRandom random;
    private final QueryFixture single;
    private final ShardedFixture cluster;
    private final Endpoint reference;
    private final Endpoint front;
    private final VirtualClock clock = new VirtualClock(Telemetry.START);
    private final NavigableMap<Long, ShardMap> maps = new TreeMap<>();
    private final Set<Object> storedItems = new HashSet<>();
    private final Shop shop;
    private final Grammar grammar;
    private final SimulatedLogs logs;
    private final SimulatedReplicas replicas;
    private final SimulatedExporters exporters;

    History(
        SplittableRandom random,
        QueryFixture single,
        ShardedFixture cluster,
        Endpoint reference,
        Endpoint front) {
      this.random = random;
      this.single = single;
      this.cluster = cluster;
      this.reference = reference;
      this.front = front;
      this.shop = new Shop(random, clock);
      this.grammar = new Grammar(random, shop, () -> "");
      this.logs = new SimulatedLogs(SHARDS, random, this::stored);
      this.replicas = new SimulatedReplicas(cluster, SHARDS, logs, random);
      this.exporters = new SimulatedExporters(random, clock, logs, maps, this::acknowledged);
      maps.put(Long.MIN_VALUE, ShardMap.ofCount(2));
      cluster.map(ShardMap.ofCount(2));
    }

    private void stored(Export export) {
      single.send(export.signal(), QueryFixture.TENANT, export.request());
      storedItems.addAll(items(export.request()));
    }

    private void acknowledged(Message request) {
      assertThat(storedItems.containsAll(items(request))).as("acknowledged and stored").isTrue();
    }

    void run() {
      for (int tick = 0; tick < TICKS; tick++) {
        if (tick % 6 == 1) {
          changeMap();
        }
        replicas.shake();
        IntStream.range(0, SHARDS).forEach(shard -> logs.fail(shard, random.nextInt(15) == 0));
        ingestTick();
        for (int i = 0; i < QUERIES_PER_TICK; i++) {
          check(QUERIES.get(random.nextInt(QUERIES.size())), random.nextInt(3) == 0);
        }
      }
      IntStream.range(0, SHARDS).forEach(shard -> logs.fail(shard, false));
      replicas.recover();
      while (!exporters.isDone()) {
        send(List.of());
      }
      send(List.of());
      QUERIES.forEach(query -> check(query, false));
    }

    /** Makes a random set of shards receive data, after the default delays. */
    private void changeMap() {
      List<Integer> all = new ArrayList<>(IntStream.range(0, SHARDS).boxed().toList());
      Collections.shuffle(all, random);
      List<Integer> receiving = all.subList(0, random.nextInt(1, SHARDS + 1));
      ShardMap old = cluster.map();
      int count = Math.max(old.shards().size(), Collections.max(receiving) + 1);
      long soon = clock.unixNanos() + Duration.ofMinutes(2).toNanos();
      ShardMap next =
          new ShardMap(
              old.version() + 1,
              ShardMap.ofCount(count).shards(),
              old.spans().then(soon, receiving),
              old.logs().then(soon, receiving),
              old.points().then(clock.unixNanos() + Duration.ofMinutes(75).toNanos(), receiving));
      maps.put(clock.unixNanos(), next);
      cluster.map(next);
    }

    private void ingestTick() {
      List<Message> requests = new ArrayList<>(shop.tick(false));
      requests.addAll(shop.lateSpans());
      Duration passed = Duration.between(single.clock.instant(), clock.instant());
      single.clock.advance(passed);
      cluster.advance(passed);
      send(requests);
    }

    private void send(List<Message> requests) {
      exporters.send(requests);
      single.tick();
      replicas.consume();
    }

    private void check(Block query, boolean isStrong) {
      String request = grammar.expand(query.lines().get(random.nextInt(query.lines().size())));
      Map<String, Object> answer = front.query(query.name(), request, isStrong);
      Outcome outcome = outcome(answer);
      String context =
          "%s: %s %s, strong: %s, servers: %s"
              .formatted(front, query.name(), request, isStrong, replicas);
      outcomes.add(outcome);
      if (outcome == Outcome.EQUAL) {
        assertThat(TreeDifference.first(reference.query(query.name(), request, false), answer))
            .as(context)
            .isEmpty();
      } else {
        assertThat(replicas.mustAnswerCompletely()).as("%s: %s", context, answer).isFalse();
        assertThat(isStrong && outcome == Outcome.MARKED).as("%s is marked", context).isFalse();
      }
    }
  }

  /** An answer that is neither unavailable nor marked claims to be {@link Outcome#EQUAL}. */
  private static Outcome outcome(Map<String, Object> answer) {
    if (answer.get("failure") instanceof Failure(Status status)) {
      return status.getCode() == Status.Code.UNAVAILABLE ? Outcome.FAILED : Outcome.EQUAL;
    }
    return answer.get("pages") instanceof List<?> pages
            && pages.stream().anyMatch(page -> isMarked((Map<?, ?>) page))
        ? Outcome.MARKED
        : Outcome.EQUAL;
  }

  private static boolean isMarked(Map<?, ?> page) {
    return page.get("statistics") instanceof Map<?, ?> statistics
        ? !statistics.containsKey("complete")
        : page.containsKey("warnings");
  }

  private static List<?> items(Message request) {
    return switch (request) {
      case ExportTraceServiceRequest spans -> SentSpan.flat(spans.getResourceSpansList());
      case ExportLogsServiceRequest records -> SentRecord.flat(records.getResourceLogsList());
      default -> SentPoint.flat(((ExportMetricsServiceRequest) request).getResourceMetricsList());
    };
  }
}
