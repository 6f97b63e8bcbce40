package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import com.google.protobuf.Message;
import io.grpc.Channel;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.logql.RandomLogql;
import io.heliograph.query.logql.RandomRecords;
import io.heliograph.query.traceql.OtlpSpans;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.traceql.evaluation.RandomQueries;
import io.heliograph.traceql.evaluation.RandomTraces;
import io.heliograph.traceql.reference.ReferenceSpan;
import io.heliograph.traceql.syntax.Parser;
import io.heliograph.traceql.syntax.Query;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random TraceQL and LogQL queries in a scope have the results of a tenant with only the visible
 * data. Traces lie in several pages of two shards, and an unscoped query fills the caches first.
 */
@Tag("slow")
class ScopesRandomizedTest {
  private static final String REFERENCE = "reference";
  private static final long START = Telemetry.START_UNIX_NANOS;
  private static final long SECOND = 1_000_000_000;
  private static final int ROUNDS = 3;

  private final SplittableRandom random = Seeds.random("ScopesRandomizedTest");
  private ShardedFixture cluster;
  private ServiceScope scope = ServiceScope.ALL;
  private int queriesWithHiddenResults;

  @BeforeEach
  void start(@TempDir Path directory) {
    cluster = new ShardedFixture(directory, 2);
    ShardMap map = ShardMap.of(1, ShardMap.ofCount(2).shards(), List.of(0));
    cluster.map(
        new ShardMap(2, map.shards(), map.spans().then(1, List.of(1)), map.logs(), map.points()));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {";a,b,1", ";*b,unknown_service"})
  void traceql(String encodedScope) {
    scope = ServiceScope.decode(encodedScope);
    RandomTraces traces = new RandomTraces(random);
    RandomQueries queries = new RandomQueries(random);
    for (int round = 0; round < ROUNDS; round++) {
      for (int i = 0; i < 6; i++) {
        send(traces.spans());
      }
      settle();
      for (int i = 0; i < Rounds.of(30, 300); i++) {
        String query = i % 5 == 0 ? queries.intervalSeries(false) : queries.next();
        if (Parser.parse(query) instanceof Query.Metrics) {
          var request =
              QueryTraceMetricsRequest.newBuilder()
                  .setQuery(query)
                  .setRange(range(0, 120))
                  .setStepNanos(20)
                  .build();
          compare(
              request,
              channel ->
                  TraceServiceGrpc.newBlockingStub(channel)
                      .queryTraceMetrics(request)
                      .getSeriesList());
        } else {
          var request =
              SearchTracesRequest.newBuilder()
                  .setQuery(query)
                  .setOrderValue(random.nextInt(1, 3))
                  .setLimit(random.nextInt(1, 40))
                  .build();
          compare(
              request,
              channel ->
                  TraceServiceGrpc.newBlockingStub(channel).searchTraces(request).getTracesList());
        }
      }
    }
    assertThat(queriesWithHiddenResults).isGreaterThan(ROUNDS);
  }

  private void send(List<ReferenceSpan> trace) {
    // Spans with equal start times have no defined order.
    Set<Long> starts = new HashSet<>();
    for (ReferenceSpan span :
        trace.stream().filter(one -> starts.add(one.startUnixNanos())).toList()) {
      TracesData.Builder request = OtlpSpans.request(List.of(span)).toBuilder();
      var sent = request.getResourceSpansBuilder(0).getScopeSpansBuilder(0).getSpansBuilder(0);
      sent.setStartTimeUnixNano(START + sent.getStartTimeUnixNano())
          .setEndTimeUnixNano(START + sent.getEndTimeUnixNano());
      sent.getEventsBuilderList()
          .forEach(event -> event.setTimeUnixNano(START + event.getTimeUnixNano()));
      send(Signal.TRACES, request.getResourceSpans(0).getResource(), request.build());
      if (random.nextInt(40) == 0) {
        settle();
      }
    }
  }

  private void send(Signal signal, Resource resource, Message request) {
    int shard = random.nextInt(5) == 0 ? 0 : 1;
    cluster.send(shard, signal, QueryFixture.TENANT, request);
    String service =
        resource.getAttributesList().stream()
            .filter(one -> one.getKey().equals("service.name") && one.getValue().hasStringValue())
            .map(one -> one.getValue().getStringValue())
            .findFirst()
            .orElse("");
    if (scope.contains(service)) {
      cluster.send(shard, signal, REFERENCE, request);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      value = {";GET,1 true", ";G*,unknown_service true", ";error,1 false"})
  void logql(String encodedScope, boolean hasPlainServices) {
    scope = ServiceScope.decode(encodedScope);
    RandomRecords records = new RandomRecords(random, hasPlainServices);
    RandomLogql queries = new RandomLogql(random);
    for (int round = 0; round < ROUNDS; round++) {
      for (int i = 0; i < 3; i++) {
        for (var logs :
            records.request(START + random.nextInt(20) * SECOND).getResourceLogsList()) {
          send(
              Signal.LOGS, logs.getResource(), LogsData.newBuilder().addResourceLogs(logs).build());
        }
      }
      settle();
      compareLogql("sum by (service_name) (count_over_time({}[1m]))");
      for (int i = 0; i < Rounds.of(15, 150); i++) {
        compareLogql(queries.query());
        compareLogql(queries.metricQuery());
      }
    }
    assertThat(queriesWithHiddenResults).isGreaterThan(ROUNDS);
  }

  private void compareLogql(String query) {
    var request =
        QueryLogsRequest.newBuilder()
            .setQuery(query)
            .setRange(range(random.nextInt(-9, 9) * SECOND, 60 * SECOND))
            .setStepNanos(random.nextInt(1, 50) * SECOND)
            .setLimit(random.nextInt(1, 99))
            .build();
    compare(
        request,
        channel ->
            Streams.stream(LogServiceGrpc.newBlockingStub(channel).queryLogs(request))
                .map(part ->
                    List.of(
                        part.getLinesList(),
                        part.getStreamsList(),
                        part.getMetrics().getSeriesList()))
                .toList());
  }

  private void settle() {
    cluster.tick();
    if (random.nextBoolean()) {
      cluster.checkpoint();
    }
  }

  private static TimeRange range(long fromNanos, long toNanos) {
    return TimeRange.newBuilder()
        .setStartUnixNano(START + fromNanos)
        .setEndUnixNano(START + toNanos)
        .build();
  }

  private void compare(Message request, Function<Channel, List<?>> query) {
    QueryFixture front = cluster.front();
    List<?> expected = query.apply(front.channel("x-scope-orgid", REFERENCE));
    queriesWithHiddenResults += query.apply(front.channel()).equals(expected) ? 0 : 1;
    assertThat(query.apply(front.channel(ServiceScope.HEADER, scope.encode())))
        .as("%s", request)
        .isEqualTo(expected);
  }
}
