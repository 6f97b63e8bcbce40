package io.heliograph.query.metric;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.ClusterServer;
import io.heliograph.api.v1.ClusterStatus;
import io.heliograph.api.v1.GetStatusResponse;
import io.heliograph.api.v1.MetricServiceGrpc;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.ReadSamplesRequest;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server span counts as a request, until its parent shows that it is nested. */
class RunningTotalsTest {

  private QueryFixture queries;

  @BeforeEach
  void countThreeRequests(@TempDir Path directory) {
    queries = new QueryFixture(directory);
    send("GET", 1, 0);
    send("GET", 2, 0);
    send("GET", 3, 4);
  }

  @AfterEach
  void close() {
    queries.close();
  }

  @Test
  void total_staysAfterARetraction_untilNewSpansPassIt() {
    assertThat(totals()).containsExactly(3.0, 3.0, 3.0);

    send("outer", 4, 0);
    assertThat(totals()).containsExactly(3.0, 3.0, 3.0);
    send("GET", 5, 0);
    assertThat(totals()).containsExactly(3.0, 3.0, 3.0);
    send("GET", 6, 0);
    assertThat(totals()).containsExactly(4.0, 4.0, 4.0);
  }

  @Test
  void total_inACluster_isOmittedUntilNewSpansReachIt() {
    ClusterServer server = ClusterServer.getDefaultInstance();
    queries.server.status =
        _ ->
            GetStatusResponse.newBuilder()
                .setCluster(ClusterStatus.newBuilder().addServers(server).addServers(server))
                .build();
    assertThat(totals()).containsExactly(3.0, 3.0, 3.0);

    send("outer", 4, 0);
    assertThat(totals()).isEmpty();
    send("GET", 5, 0);
    assertThat(totals()).containsExactly(3.0, 3.0, 3.0);
  }

  /** The counter, and the counts of the classic and the native histogram. */
  private List<Double> totals() {
    ReadSamplesRequest.Builder request =
        ReadSamplesRequest.newBuilder().setNewestOnly(true).setRunningTotals(true);
    request.addSelectors(
        "{__name__=~'traces_spanmetrics_(calls_total|latency_count|latency_native)', span_name='GET', span_role=''}");
    request
        .getRangeBuilder()
        .setStartUnixNano(Telemetry.START_UNIX_NANOS)
        .setEndUnixNano(queries.clock.unixNanos());
    return MetricServiceGrpc.newBlockingStub(queries.channel())
        .readSamples(request.build())
        .getSeriesList()
        .stream()
        .map(RunningTotalsTest::count)
        .toList();
  }

  private static double count(QueriedSeries total) {
    return total.getValuesCount() > 0 ? total.getValues(0) : total.getHistograms(0).getCount();
  }

  /** Sends a server span, and lets 40 s pass. */
  private void send(String name, int id, int parent) {
    TracesData.Builder spans = TracesData.newBuilder();
    spans
        .addResourceSpansBuilder()
        .setResource(Telemetry.resource("shop"))
        .addScopeSpansBuilder()
        .addSpansBuilder()
        .setName(name)
        .setKind(Span.SpanKind.SPAN_KIND_SERVER)
        .setTraceId(Telemetry.traceId(1))
        .setSpanId(spanId(id))
        .setParentSpanId(parent == 0 ? ByteString.EMPTY : spanId(parent))
        .setStartTimeUnixNano(queries.clock.unixNanos())
        .setEndTimeUnixNano(queries.clock.unixNanos() + 1_000_000);
    queries.sendCounted(spans.build());
    for (int step = 0; step < 4; step++) {
      queries.clock.advance(Duration.ofSeconds(10));
      queries.sendCounted(TracesData.getDefaultInstance());
    }
    queries.tick();
  }

  private static ByteString spanId(int id) {
    return ByteString.copyFromUtf8("span-00" + id);
  }
}
