package io.heliograph.query;

import static io.heliograph.query.ShardedRecords.SECOND;

import com.google.common.collect.Lists;
import com.google.protobuf.Message;
import io.heliograph.api.v1.GetLogContextRequest;
import io.heliograph.api.v1.GetLogFacetsRequest;
import io.heliograph.api.v1.GetLogHistogramRequest;
import io.heliograph.api.v1.GetLogPatternsRequest;
import io.heliograph.api.v1.ListLogFieldsRequest;
import io.heliograph.api.v1.ListLogStreamsRequest;
import io.heliograph.api.v1.LogEntry;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.LogServiceGrpc.LogServiceBlockingStub;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.SearchLogsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.query.logql.RandomLogql;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three shards give the responses of one server that has all their log records. */
class ShardedLogsRandomizedTest {

  private final SplittableRandom random = Seeds.random("ShardedLogsRandomizedTest");

  private final RandomLogql queries = new RandomLogql(random);
  private ShardedRecords data;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    data = new ShardedRecords(directory, QueryFixture.Setup.DEFAULT, random);
  }

  @AfterEach
  void close() {
    data.close();
  }

  @Test
  @Tag("slow")
  void everyRead_givesTheResponseOfOneServer() {
    int rounds = Rounds.of(4, 40);
    for (int round = 0; round < rounds; round++) {
      data.round(round);
      for (int i = 0; i < 3; i++) {
        checkSearches();
        checkCounts();
        checkLogql();
      }
    }
  }

  private String boxQuery() {
    return queries.one("", "", "x:GET", "severity:>=warn", "service:gateway", "reset", "absent:1");
  }

  private void checkSearches() {
    SearchLogsRequest search =
        SearchLogsRequest.newBuilder()
            .setQuery(boxQuery())
            .setRange(random.nextBoolean() ? data.range() : TimeRange.getDefaultInstance())
            .setOrder(
                random.nextBoolean()
                    ? SearchLogsRequest.Order.ORDER_NEWEST
                    : SearchLogsRequest.Order.ORDER_OLDEST)
            .setLimit(random.nextInt(10, 60))
            .build();
    check(search, (api, request) -> pages(api, request));
    int before = random.nextInt(1, 6);
    int after = random.nextInt(1, 6);
    int choice = random.nextInt(1_000);
    check(
        search.toBuilder().setQuery("service:gateway").clearRange().build(),
        (api, request) -> {
          List<LogEntry> found = api.searchLogs(request).next().getBatch().getEntriesList();
          String id = found.get(choice % found.size()).getId();
          return List.of(
              api.getLogContext(
                  GetLogContextRequest.newBuilder()
                      .setId(id)
                      .setBefore(before)
                      .setAfter(after)
                      .build()));
        });
  }

  private static List<SearchLogsResponse> pages(
      LogServiceBlockingStub api, SearchLogsRequest search) {
    List<SearchLogsResponse> pages = new ArrayList<>();
    String cursor = "";
    do {
      api.searchLogs(search.toBuilder().setCursor(cursor).build()).forEachRemaining(pages::add);
      cursor = pages.getLast().getNextCursor();
    } while (!cursor.isEmpty());
    return pages;
  }

  private void checkCounts() {
    // The extent of an open range is that of the candidate pages, which a filter would choose.
    boolean isOpen = random.nextInt(3) == 0;
    TimeRange range = isOpen ? TimeRange.getDefaultInstance() : data.range();
    String query = isOpen ? "" : boxQuery();
    check(
        GetLogHistogramRequest.newBuilder()
            .setRange(range)
            .setQuery(query)
            .setBuckets(random.nextInt(1, 20))
            .build(),
        (api, request) -> List.of(api.getLogHistogram(request)));
    check(
        GetLogFacetsRequest.newBuilder()
            .setRange(range)
            .setQuery(query)
            .setLimit(random.nextInt(1, 5))
            .build(),
        (api, request) -> List.of(api.getLogFacets(request)));
    check(
        GetLogPatternsRequest.newBuilder()
            .setRange(range)
            .setQuery(query)
            .setLogql(isOpen || random.nextBoolean() ? "" : queries.query())
            .setLimit(random.nextInt(1, 12))
            .build(),
        (api, request) -> List.of(api.getLogPatterns(request)));
    check(
        ListLogStreamsRequest.newBuilder()
            .setRange(range)
            .setQuery(queries.one("", "{service_name=`GET`}", "{x=`1`}"))
            .build(),
        (api, request) -> List.of(api.listLogStreams(request)));
    check(
        ListLogFieldsRequest.getDefaultInstance(),
        (api, request) -> List.of(api.listLogFields(request)));
  }

  private void checkLogql() {
    String distinct =
        queries.query() + " | distinct " + queries.one("x", "took", "service_name, a");
    String afterDistinct = queries.one("", " |= `e`", " | logfmt | distinct x");
    for (String lines : List.of(queries.query(), distinct + afterDistinct)) {
      checkLogql(
          QueryLogsRequest.newBuilder()
              .setQuery(lines)
              .setOrder(
                  random.nextBoolean()
                      ? SearchLogsRequest.Order.ORDER_NEWEST
                      : SearchLogsRequest.Order.ORDER_OLDEST)
              .setLimit(random.nextInt(1, 30)));
    }
    String took = "{service_name=`gateway`} | unwrap took [9s])";
    for (String metric :
        List.of(
            queries.metricQuery(),
            queries.metricQuery(),
            queries.one(
                    "first_over_time(",
                    "last_over_time(",
                    "rate_counter(",
                    "avg_over_time(",
                    "min_over_time(")
                + took,
            "quantile_over_time(0.9, " + took + " / on () group_left sum(rate({} [4s]))",
            "sum by (x) (count_over_time(" + distinct + " [7s])) or sum(bytes_rate({} [3s]))")) {
      checkLogql(
          QueryLogsRequest.newBuilder()
              .setQuery(metric)
              .setRange(data.range())
              .setStepNanos(random.nextInt(6) * SECOND));
    }
  }

  private void checkLogql(QueryLogsRequest.Builder query) {
    check(query.build(), (api, request) -> Lists.newArrayList(api.queryLogs(request)));
  }

  private <Q extends Message> void check(
      Q request, BiFunction<LogServiceBlockingStub, Q, List<? extends Message>> read) {
    data.check(LogServiceGrpc::newBlockingStub, request, read);
  }
}
