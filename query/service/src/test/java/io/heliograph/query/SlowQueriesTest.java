package io.heliograph.query;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.api.v1.GetLogHistogramRequest;
import io.heliograph.api.v1.ListSlowQueriesRequest;
import io.heliograph.api.v1.LogServiceGrpc.LogServiceBlockingStub;
import io.heliograph.api.v1.PreviewDeletionRequest;
import io.heliograph.api.v1.PreviewDeletionResponse;
import io.heliograph.api.v1.SlowQuery;
import io.heliograph.ingestlog.Signal;
import io.heliograph.testkit.otlp.OtlpValues;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class SlowQueriesTest {

  @TempDir Path directory;

  private QueryFixture fixture;

  @BeforeEach
  void open() {
    fixture = new QueryFixture(directory);
    Telemetry.send(fixture);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private void runQuery(String query) {
    var _ =
        fixture
            .stub(LogServiceBlockingStub.class)
            .getLogHistogram(GetLogHistogramRequest.newBuilder().setQuery(query).build());
  }

  private List<SlowQuery> listed(String tenant, int limit) {
    return fixture
        .stub(AdminServiceBlockingStub.class, "x-scope-orgid", tenant)
        .listSlowQueries(ListSlowQueriesRequest.newBuilder().setLimit(limit).build())
        .getQueriesList();
  }

  @Test
  void query_that_was_cut_short_is_listed_with_request_cost_and_plan() {
    runQuery("heartbeat");
    assertThat(listed(QueryFixture.TENANT, 0)).isEmpty();

    fixture.nanosPerLook.set(QueryFixture.TIMEOUT.toNanos() / 2);
    runQuery("order");
    fixture.nanosPerLook.set(0);

    assertThat(listed(QueryFixture.TENANT, 0))
        .singleElement()
        .satisfies(query -> {
          assertThat(query.getMethod()).isEqualTo("heliograph.v1.LogService/GetLogHistogram");
          assertThat(query.getRequest()).isEqualTo("{\"query\":\"order\"}");
          assertThat(query.getOutcome()).isEqualTo("ok");
          assertThat(query.getElapsedNanos()).isGreaterThan(QueryFixture.TIMEOUT.toNanos());
          assertThat(query.getStatistics().getComplete()).isFalse();
          assertThat(query.getStatistics().getWarnings(0)).contains("search time limit exceeded");
        });
    assertThat(listed("other", 0)).isEmpty();
  }

  @Test
  void slow_query_has_its_plan_and_the_latest_comes_first() {
    long[] looks = {0};
    fixture.whileRunning =
        () -> fixture.nanosPerLook.set(looks[0]++ == 1 ? QueryFixture.TIMEOUT.toNanos() : 0);
    runQuery("order");
    looks[0] = 0;
    runQuery("heartbeat");
    fixture.whileRunning = () -> {};

    List<SlowQuery> queries = listed(QueryFixture.TENANT, 1);

    assertThat(queries).hasSize(1);
    assertThat(queries.getFirst().getRequest()).contains("heartbeat");
    assertThat(queries.getFirst().getPlan(0).getUnits()).isPositive();
    assertThat(listed(QueryFixture.TENANT, 0)).hasSize(2);
  }

  @Test
  void response_does_not_wait_for_the_plan() {
    CompletableFuture<Boolean> responded = new CompletableFuture<>();
    CompletableFuture<Boolean> respondedBeforePlan = new CompletableFuture<>();
    fixture.whilePlanning =
        () -> respondedBeforePlan.complete(responded.completeOnTimeout(false, 30, SECONDS).join());
    fixture.nanosPerLook.set(QueryFixture.TIMEOUT.toNanos() / 2);

    runQuery("order");
    responded.complete(true);

    assertThat(listed(QueryFixture.TENANT, 0)).hasSize(1);
    assertThat(respondedBeforePlan).isCompletedWithValue(true);
  }

  @Test
  void deletion_clears_the_searches_for_its_text() {
    fixture.nanosPerLook.set(QueryFixture.TIMEOUT.toNanos() / 2);
    runQuery("order");
    fixture.nanosPerLook.set(0);
    assertThat(listed(QueryFixture.TENANT, 0)).hasSize(1);

    var _ =
        Ticks.until(
            AdminServiceGrpc.newFutureStub(fixture.channel())
                .deleteLogRecords(DeleteLogRecordsRequest.newBuilder().setQuery("order").build()),
            fixture::tick);

    assertThat(listed(QueryFixture.TENANT, 0)).isEmpty();
  }

  @Test
  void previewThatALimitStops_isIncomplete_andItsTextIsNotListed() {
    LogRecord record = LogRecord.newBuilder().setBody(OtlpValues.text("hunter2")).build();
    fixture.send(Signal.LOGS, QueryFixture.TENANT, Telemetry.logs("orders", List.of(record)));
    fixture.tick();
    PreviewDeletionRequest.Builder request = PreviewDeletionRequest.newBuilder();
    request.getLogRecordsBuilder().setQuery("hunter2");

    fixture.nanosPerLook.set(QueryFixture.TIMEOUT.toNanos());
    PreviewDeletionResponse preview =
        AdminServiceGrpc.newBlockingStub(fixture.channel()).previewDeletion(request.build());
    fixture.nanosPerLook.set(0);

    assertThat(preview.getComplete()).isFalse();
    assertThat(preview.getWarnings(0)).contains("time");
    assertThat(listed(QueryFixture.TENANT, 0)).isEmpty();
  }
}
