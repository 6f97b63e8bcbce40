package io.heliograph.analysis.change;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.CorrelationServiceGrpc;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.GetChangesResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.call.Call;
import io.heliograph.query.records.Logs;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.spans.Traces;
import io.heliograph.storage.budget.SearchBudget;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class EstimatedChangesTest {

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final long START = Telemetry.START_UNIX_NANOS;

  @Test
  void sampledBaseline_marksTheResponse_andListsOnlyPatternsThatItWouldHave(
      @TempDir Path directory) {
    try (QueryFixture server = AnalysisFixture.server(directory)) {
      send(server, START + MINUTE, "flood", 200);
      send(server, START + MINUTE, "seldom", 2);
      assertThat(changes(server).getStatistics().hasEstimate()).isFalse();

      // Too many to scan, and no summaries are built.
      for (int batch = 0; batch < 56; batch++) {
        send(server, START + batch, "usual", 10_000);
      }
      server.checkpoint();
      server.tick();
      GetChangesResponse sampled = changes(server);

      assertThat(sampled.getStatistics().hasEstimate()).isTrue();
      assertThat(sampled.getPatternsList())
          .extracting(change -> change.getPattern().getTemplate())
          .containsExactly("flood");
    }
  }

  /** Each shard has 8,000 spans per minute. Half are of the pod, and a tenth of those fail. */
  @Test
  void resourceFilter_isEstimatedInBothRanges_onlyIfTheScanIsStopped(@TempDir Path directory) {
    try (ShardedFixture cluster = new ShardedFixture(directory, 2, AnalysisFixture.SAMPLING)) {
      for (int batch = 0; batch < 8; batch++) {
        cluster.send(
            batch % 2,
            Signal.TRACES,
            QueryFixture.TENANT,
            spans(batch, batch / 2 % 2 == 0 ? "a" : "b", START + batch / 4 * MINUTE));
      }
      rollUp(cluster);

      GetChangesResponse exact = changesOfPod(cluster.front(), Duration.ZERO);
      assertThat(exact.getStatistics().hasEstimate()).isFalse();
      assertThat(exact.getMetrics().getStoredSpanCount()).isEqualTo(8_000);

      GetChangesResponse estimated = changesOfPod(cluster.front(), Duration.ofSeconds(2));
      assertThat(estimated.getStatistics().hasEstimate()).isTrue();
      assertThat(estimated.getStatistics().getWarningsList()).isEmpty();
      assertThat(List.of(estimated.getMetrics(), estimated.getBaselineMetrics()))
          .allSatisfy(spans -> {
            assertThat(spans.getStoredSpanCount()).isLessThan(6_000);
            assertThat(spans.getSpanCount()).isBetween(7_600L, 8_400L);
            assertThat(spans.getErrorCount()).isBetween(700L, 900L);
          });
    }
  }

  /** In the baseline, the exporter sent a quarter of the traces, and only their log records. */
  @Test
  void estimate_correctsPatternsForTheSamplingOfTheExporter(@TempDir Path directory) {
    try (ShardedFixture cluster = new ShardedFixture(directory, 1, AnalysisFixture.SAMPLING)) {
      for (int batch = 0; batch < 4; batch++) {
        boolean isBaseline = batch < 2;
        long start = isBaseline ? START : START + MINUTE;
        TracesData spans =
            isBaseline ? spans(batch, "a", start, 1_000, "ot=th:c") : spans(batch, "a", start);
        cluster.send(0, Signal.TRACES, QueryFixture.TENANT, spans);
        sendOfPod(cluster, start, "received", isBaseline ? 100 : 400);
        sendOfPod(cluster, start, "completed", isBaseline ? 100 : 400);
        sendOfPod(cluster, start, "retrying", isBaseline ? 10 : 400);
      }
      rollUp(cluster);

      GetChangesResponse estimated = changesOfPod(cluster.front(), Duration.ofSeconds(2));

      assertThat(estimated.getMetrics().getStoredSpanCount()).isLessThan(6_000);
      assertThat(estimated.getPatternsList())
          .extracting(change -> change.getPattern().getTemplate())
          .containsExactly("retrying");
    }
  }

  private static void sendOfPod(ShardedFixture cluster, long unixNanos, String body, int count) {
    LogsData.Builder logs = logs(unixNanos, body, count).toBuilder();
    logs.getResourceLogsBuilder(0).getResourceBuilder().addAttributes(pod("a"));
    cluster.send(0, Signal.LOGS, QueryFixture.TENANT, logs.build());
  }

  private static void rollUp(ShardedFixture cluster) {
    cluster.tick();
    cluster.advance(Duration.ofMinutes(3));
    cluster.tick();
    cluster.checkpoint();
    cluster.tick();
    cluster.forEachServer(AnalysisFixture::rollUp);
  }

  private static TracesData spans(int batch, String pod, long start) {
    return spans(batch, pod, start, 4_000, "");
  }

  private static TracesData spans(int batch, String pod, long start, int count, String traceState) {
    TracesData.Builder data = TracesData.newBuilder();
    ScopeSpans.Builder spans =
        data.addResourceSpansBuilder()
            .setResource(Telemetry.resource("shop").toBuilder().addAttributes(pod(pod)))
            .addScopeSpansBuilder();
    for (int i = 0; i < count; i++) {
      spans
          .addSpansBuilder()
          .setTraceId(Telemetry.traceId(1 + 4_000 * batch + i))
          .setSpanId(ByteString.copyFromUtf8("any span"))
          .setTraceState(traceState)
          .setStartTimeUnixNano(start + i)
          .setEndTimeUnixNano(start + i + 1_000)
          .getStatusBuilder()
          .setCodeValue(i % 10 == 0 ? 2 : 0);
    }
    return data.build();
  }

  private static KeyValue.Builder pod(String name) {
    return KeyValue.newBuilder().setKey("pod").setValue(AnyValue.newBuilder().setStringValue(name));
  }

  /**
   * @param scanDelay passes once the attempt to scan has begun, which is the only local one
   */
  private static GetChangesResponse changesOfPod(QueryFixture front, Duration scanDelay) {
    AtomicLong nanos = new AtomicLong();
    AtomicReference<@Nullable SearchBudget> watched = new AtomicReference<>();
    LongSupplier clock =
        () -> {
          // Asking for the attempt reads this clock again.
          SearchBudget budget = watched.getAndSet(null);
          if (budget != null
              && budget
                  .attemptLeft()
                  .filter(left -> left.isLocal() && left.time().toSeconds() == 1)
                  .isPresent()) {
            nanos.addAndGet(scanDelay.toNanos());
          } else if (budget != null) {
            watched.set(budget);
          }
          return nanos.get();
        };
    SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(1L << 30), clock);
    watched.set(budget);
    Shards shards = front.shards();
    return new Changes(new Traces(shards), new Logs(shards), new Metrics(shards))
        .find(
            new Call(TenantScope.all(QueryFixture.TENANT), budget),
            GetChangesRequest.newBuilder()
                .setRange(minuteFrom(START + MINUTE))
                .addResource(pod("a"))
                .setWithoutTraces(true)
                .build());
  }

  private static void send(QueryFixture server, long unixNanos, String body, int count) {
    server.send(Signal.LOGS, QueryFixture.TENANT, logs(unixNanos, body, count));
    server.tick();
  }

  private static LogsData logs(long unixNanos, String body, int count) {
    LogRecord record =
        LogRecord.newBuilder()
            .setTimeUnixNano(unixNanos)
            .setBody(AnyValue.newBuilder().setStringValue(body))
            .build();
    return Telemetry.logs("shop", Collections.nCopies(count, record));
  }

  private static GetChangesResponse changes(QueryFixture server) {
    return CorrelationServiceGrpc.newBlockingStub(server.channel())
        .getChanges(
            GetChangesRequest.newBuilder()
                .setBaseline(minuteFrom(START))
                .setRange(minuteFrom(START + MINUTE))
                .setWithoutRootCause(true)
                .build());
  }

  private static TimeRange.Builder minuteFrom(long start) {
    return TimeRange.newBuilder().setStartUnixNano(start).setEndUnixNano(start + MINUTE);
  }
}
