package io.heliograph.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.heliograph.api.v1.DependencyServiceGrpc;
import io.heliograph.api.v1.ErrorServiceGrpc;
import io.heliograph.api.v1.GetLogHistogramRequest;
import io.heliograph.api.v1.GetLogHistogramResponse;
import io.heliograph.api.v1.GetLogPatternsRequest;
import io.heliograph.api.v1.GetServiceGraphRequest;
import io.heliograph.api.v1.HostServiceGrpc;
import io.heliograph.api.v1.ListDependenciesRequest;
import io.heliograph.api.v1.ListErrorGroupsRequest;
import io.heliograph.api.v1.ListHostsRequest;
import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.RankStatementsRequest;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API's responses before and after the data of a remote shard is thinned. */
@Tag("slow")
class ThinnedAnswersTest {

  private static final long HOUR = Duration.ofHours(1).toNanos();

  @Test
  void summaries_stayTheSame_andAllOtherQueriesSayThatTheRangeIsThinned(@TempDir Path directory) {
    try (ShardedFixture cluster = AnalysisFixture.cluster(directory, 2)) {
      QueryFixture front = cluster.front();
      QueryFixture shard = cluster.replica(1, 0);
      long start = shard.clock.unixNanos() / HOUR * HOUR - 3 * HOUR;
      ShopTraffic traffic = new ShopTraffic(Seeds.random("ThinnedAnswersTest"));
      ShopTraffic.Requests requests = traffic.next(new TimeRange(start, start + 2 * HOUR), 1_000);
      cluster.send(1, Signal.TRACES, QueryFixture.TENANT, requests.spans());
      cluster.send(1, Signal.LOGS, QueryFixture.TENANT, requests.records());
      cluster.forEachServer(server -> ThinnedServer.pass(server, Duration.ofHours(7)));
      var range = range(start, start + 2 * HOUR);
      List<Message> before = summaries(front, range);
      assertThat(before.toString())
          .contains("SQLTimeoutException", "SELECT * FROM items", "node-", "for user");
      assertThat(histogram(front, range).getTotal()).isEqualTo(5_000);

      ThinnedServer.decide(shard, Long.MAX_VALUE, traffic.rule());
      ThinnedServer.thinSpans(shard);
      ThinnedServer.thinRecords(shard);
      AnalysisFixture.rollUp(shard);

      assertThat(summaries(front, range)).isEqualTo(before);
      for (int repeated = 0; repeated < 2; repeated++) {
        GetLogHistogramResponse histogram = histogram(front, range);
        assertThat(histogram.getTotal()).isBetween(25L, 250L);
        assertThinned(histogram.getStatistics(), "logs", "results cover only the remaining ones");
      }
      var traces = front.stub(TraceServiceGrpc.TraceServiceBlockingStub.class);
      assertThinned(
          traces
              .searchTraces(SearchTracesRequest.newBuilder().setRange(range).build())
              .getStatistics(),
          "traces",
          "results cover only the remaining ones");
      var half =
          traces.getServiceGraph(
              GetServiceGraphRequest.newBuilder().setRange(range(start, start + HOUR / 2)).build());
      assertThinned(half.getStatistics(), "traces", "are estimated");
      assertThat(half.getCalls(0).getMetrics().getSpanCount()).isBetween(245L, 255L);
    }
  }

  static io.heliograph.api.v1.TimeRange range(long start, long end) {
    return io.heliograph.api.v1.TimeRange.newBuilder()
        .setStartUnixNano(start)
        .setEndUnixNano(end)
        .build();
  }

  private static GetLogHistogramResponse histogram(
      QueryFixture front, io.heliograph.api.v1.TimeRange range) {
    return front
        .stub(LogServiceGrpc.LogServiceBlockingStub.class)
        .getLogHistogram(GetLogHistogramRequest.newBuilder().setRange(range).setBuckets(2).build());
  }

  private static void assertThinned(QueryStatistics statistics, String signal, String ending) {
    assertThat(statistics.getComplete()).isTrue();
    assertThat(statistics.getThinnedList())
        .singleElement()
        .matches(range -> range.getSignal().equals(signal));
    assertThat(statistics.getWarningsList())
        .singleElement()
        .asString()
        .startsWith("retention rules have removed some " + signal)
        .endsWith(ending);
  }

  static List<Message> summaries(QueryFixture front, io.heliograph.api.v1.TimeRange range) {
    var traces = front.stub(TraceServiceGrpc.TraceServiceBlockingStub.class);
    var dependencies = front.stub(DependencyServiceGrpc.DependencyServiceBlockingStub.class);
    var listed =
        dependencies.listDependencies(ListDependenciesRequest.newBuilder().setRange(range).build());
    return Stream.<Message>of(
            traces.listServices(ListServicesRequest.newBuilder().setRange(range).build()),
            traces.getServiceGraph(
                GetServiceGraphRequest.newBuilder().setRange(range).setWithNodes(true).build()),
            front
                .stub(ErrorServiceGrpc.ErrorServiceBlockingStub.class)
                .listErrorGroups(ListErrorGroupsRequest.newBuilder().setRange(range).build()),
            // It reads the last 15 minutes, which cut an hourly slice.
            front
                .stub(HostServiceGrpc.HostServiceBlockingStub.class)
                .listHosts(ListHostsRequest.newBuilder().setRange(range).build())
                .toBuilder()
                .clearStatistics()
                .build(),
            dependencies.rankStatements(
                RankStatementsRequest.newBuilder()
                    .setRange(range)
                    .setName(listed.getDependencies(0).getNode().getName())
                    .build()),
            front
                .stub(LogServiceGrpc.LogServiceBlockingStub.class)
                .getLogPatterns(
                    GetLogPatternsRequest.newBuilder().setRange(range).setBuckets(2).build())
                .toBuilder()
                .clearExamples()
                .build())
        .map(ThinnedAnswersTest::withoutCost)
        .toList();
  }

  /** Keeps only the warnings of the statistics. */
  private static Message withoutCost(Message response) {
    FieldDescriptor field = response.getDescriptorForType().findFieldByName("statistics");
    List<String> warnings = ((QueryStatistics) response.getField(field)).getWarningsList();
    return response.toBuilder()
        .setField(field, QueryStatistics.newBuilder().addAllWarnings(warnings).build())
        .build();
  }
}
