package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.linecorp.armeria.client.grpc.GrpcClients;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.heliograph.api.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.FilterList;
import io.heliograph.api.v1.GetLogHistogramRequest;
import io.heliograph.api.v1.GetStatusRequest;
import io.heliograph.api.v1.ListSeriesRequest;
import io.heliograph.api.v1.ListSeriesResponse;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.LogServiceGrpc.LogServiceBlockingStub;
import io.heliograph.api.v1.MetricServiceGrpc.MetricServiceBlockingStub;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.TextMatch;
import io.heliograph.api.v1.TraceServiceGrpc.TraceServiceBlockingStub;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Requests that exceed a limit are rejected with an error that names the limit. */
@Timeout(60)
class QueryLimitsTest {

  @TempDir static Path directory;

  private static QueryFixture fixture;

  @BeforeAll
  static void open() {
    fixture = new QueryFixture(directory);
    Telemetry.send(fixture);
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private static GetLogHistogramRequest logs(Filter.Builder filter) {
    return GetLogHistogramRequest.newBuilder().setFilter(filter).build();
  }

  private static Filter.Builder word(String word) {
    return Filter.newBuilder()
        .setText(TextMatch.newBuilder().setMode(TextMatch.Mode.MODE_WORD).setText(word));
  }

  @Test
  void filter_with_too_many_conditions_is_rejected() {
    FilterList words =
        FilterList.newBuilder()
            .addAllFilters(Collections.nCopies(1_001, word("order").build()))
            .build();

    Failures.rejected(
        () ->
            fixture
                .stub(LogServiceBlockingStub.class)
                .getLogHistogram(logs(Filter.newBuilder().setAnyOf(words))),
        "filter.any_of[1000].text",
        "at most 1000");
  }

  /** The maximum number of words in a search causes thousands of index lookups. */
  @Test
  @Tag("slow")
  void longest_query_of_the_search_box_succeeds() {
    for (String operator : new String[] {" ", " OR "}) {
      String query = ("order" + operator).repeat(16_000 / (5 + operator.length())) + "order";
      assertThat(
              fixture
                  .stub(LogServiceBlockingStub.class)
                  .getLogHistogram(GetLogHistogramRequest.newBuilder().setQuery(query).build())
                  .getTotal())
          .isEqualTo(2L * Telemetry.TRACES);
    }
  }

  @Test
  void deepest_chains_of_operators_do_not_overflow_the_stack() {
    String conditions = "{ " + "name = \"place\" || ".repeat(499) + "name = \"x\" }";
    assertThat(
            fixture
                .stub(TraceServiceBlockingStub.class)
                .searchTraces(SearchTracesRequest.newBuilder().setQuery(conditions).build())
                .getTracesList())
        .isNotEmpty();
  }

  /** Protobuf rejects them before the filter is inspected. */
  @Test
  void filter_that_is_nested_too_deeply_is_rejected_however_deep_it_is() throws IOException {
    for (int depth : new int[] {65, 99, 200, 20_000}) {
      byte[] filter = word("order").build().toByteArray();
      for (int i = 0; i < depth; i++) {
        filter = field(Filter.NOT_FIELD_NUMBER, filter);
      }
      byte[] request = field(GetLogHistogramRequest.FILTER_FIELD_NUMBER, filter);

      assertThat(Failures.failure(() -> send(request), Status.Code.INVALID_ARGUMENT))
          .as("depth " + depth)
          .hasMessageContaining("nest")
          .hasMessageContaining("expected");
    }
  }

  private static byte[] field(int number, byte[] message) throws IOException {
    byte[] field = new byte[CodedOutputStream.computeByteArraySize(number, message)];
    CodedOutputStream out = CodedOutputStream.newInstance(field);
    out.writeByteArray(number, message);
    out.checkNoSpaceLeft();
    return field;
  }

  private static void send(byte[] request) {
    Channel channel =
        GrpcClients.builder("gproto+http://127.0.0.1:" + fixture.port())
            .build(LogServiceBlockingStub.class)
            .getChannel();
    var method = LogServiceGrpc.getGetLogHistogramMethod();
    var _ =
        ClientCalls.blockingUnaryCall(
            channel,
            method.toBuilder(new Bytes(), method.getResponseMarshaller()).build(),
            CallOptions.DEFAULT,
            request);
  }

  /** Sends arbitrary bytes. */
  private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {

    @Override
    public InputStream stream(byte[] message) {
      return new ByteArrayInputStream(message);
    }

    @Override
    public byte[] parse(InputStream stream) {
      try {
        return ByteString.readFrom(stream).toByteArray();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Test
  void subquery_whose_steps_exceed_memory_is_rejected() {
    for (String range : new String[] {"[100y:1ms]", "[3650d:1s]", "[100d:1s]"}) {
      QueryRequest request = query("count_over_time(queue_length" + range + ")");
      assertThat(
              Failures.failure(
                  () -> fixture.stub(MetricServiceBlockingStub.class).query(request),
                  range.contains("100d")
                      ? Status.Code.RESOURCE_EXHAUSTED
                      : Status.Code.FAILED_PRECONDITION))
          .hasMessageFindingMatch("expected|limit exceeded|not enough memory");
    }
  }

  @Test
  void label_that_doubles_with_each_step_is_rejected() {
    String doubled =
        "label_join(".repeat(60)
            + "queue_length_ratio"
            + ", \"job\", \"\", \"job\", \"job\")".repeat(60);

    assertThat(
            Failures.failure(
                () -> fixture.stub(MetricServiceBlockingStub.class).query(query(doubled)),
                Status.Code.FAILED_PRECONDITION))
        .hasMessageContaining("label value is longer than 65536 characters");
  }

  @Test
  void expression_with_nested_repetitions_is_rejected() {
    String replaced = "label_replace(queue_length_ratio, 'a', 'b', 'job', '(a{1000}){1000}')";

    assertThat(
            Failures.failure(
                () -> fixture.stub(MetricServiceBlockingStub.class).query(query(replaced)),
                Status.Code.INVALID_ARGUMENT))
        .hasMessageContaining("regular expression: repetitions expand");
  }

  private static QueryRequest query(String text) {
    return QueryRequest.newBuilder()
        .setQuery(text)
        .setStartUnixNano(Telemetry.START_UNIX_NANOS)
        .build();
  }

  @Test
  void selectors_of_a_call_share_one_budget() {
    AtomicInteger looks = new AtomicInteger();
    fixture.whileRunning = looks::incrementAndGet;
    fixture.nanosPerLook.set(QueryFixture.TIMEOUT.toNanos() / 2);
    try {
      ListSeriesResponse series =
          fixture
              .stub(MetricServiceBlockingStub.class)
              .listSeries(
                  ListSeriesRequest.newBuilder()
                      .addAllSelectors(Collections.nCopies(1_000, "{job!=\"\"}"))
                      .build());
      assertThat(series.getWarningsList())
          .anyMatch(warning -> warning.contains("search time limit"));
      assertThat(looks.get()).isLessThan(100);
    } finally {
      fixture.whileRunning = () -> {};
      fixture.nanosPerLook.set(0);
    }
  }

  @Test
  void promql_that_is_too_long_is_rejected() {
    String selector = "{" + "a=\"b\",".repeat(1 << 18) + "}";

    Failures.rejected(
        () ->
            fixture
                .stub(MetricServiceBlockingStub.class)
                .query(QueryRequest.newBuilder().setQuery(selector).build()),
        "query",
        "at most 131072");
  }

  /** Diagnostic calls must not queue behind the queries that they diagnose. */
  @Test
  void status_responds_while_no_query_slot_is_free() throws InterruptedException {
    CountDownLatch end = new CountDownLatch(1);
    fixture.whileRunning = () -> Uninterruptibles.awaitUninterruptibly(end);
    List<Thread> clients = new ArrayList<>();
    while (fixture.load().waiting() == 0) {
      if (fixture.load().running() == clients.size()) {
        clients.add(Thread.ofVirtual().start(QueryLimitsTest::runQuery));
      }
      Thread.onSpinWait();
    }

    assertThat(
            fixture
                .stub(AdminServiceBlockingStub.class)
                .getStatus(GetStatusRequest.getDefaultInstance())
                .getVersion())
        .isNotEmpty();

    fixture.whileRunning = () -> {};
    end.countDown();
    for (Thread clientThread : clients) {
      clientThread.join();
    }
  }

  private static void runQuery() {
    var _ =
        fixture
            .stub(LogServiceBlockingStub.class)
            .getLogHistogram(GetLogHistogramRequest.getDefaultInstance());
  }
}
