package io.heliograph.analysis.change;

import static io.heliograph.query.QueryFixture.TENANT;
import static io.heliograph.query.Telemetry.START_UNIX_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.ParallelParts.Found;
import io.heliograph.query.spans.Traces;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.OperationSeries;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperationReadsTest {

  private static final long SECOND_NANOS = 1_000_000_000;
  private static final TimeRange RANGE = seconds(-3, 14);

  private int spans;

  private static TimeRange seconds(int from, int to) {
    return new TimeRange(
        START_UNIX_NANOS + from * SECOND_NANOS, START_UNIX_NANOS + to * SECOND_NANOS);
  }

  @Test
  void aligned_prefersTheSlicesWithinARange() {
    assertThat(OperationReads.aligned(seconds(0, 30))).isEqualTo(seconds(0, 30));
    assertThat(OperationReads.aligned(seconds(1, 39))).isEqualTo(seconds(10, 30));
    assertThat(OperationReads.aligned(seconds(6, 18))).isEqualTo(seconds(10, 20));
    assertThat(OperationReads.aligned(seconds(8, 12))).isEqualTo(seconds(8, 12));
  }

  @Test
  void probesAndBaselines_areAlignedOnlyAtHighTraffic_ofAnyService(@TempDir Path directory) {
    try (QueryFixture fixture = AnalysisFixture.server(directory)) {
      send(fixture, "risk", RANGE, 17);
      assertThat(count(reads(fixture).probe(RANGE))).isEqualTo(17);

      assertThat(reads(fixture).shifted(seconds(-23, -3))).isEqualTo(seconds(-23, -3));

      send(fixture, "quotes", seconds(0, 10), OperationReads.BUSY_SLICE_SPANS);
      assertThat(count(reads(fixture).probe(RANGE))).isEqualTo(10);
      assertThat(count(reads(fixture).whole(RANGE))).isEqualTo(17);
      assertThat(reads(fixture).shifted(seconds(-23, -3))).isEqualTo(seconds(-30, -10));
    }
  }

  private void send(QueryFixture fixture, String service, TimeRange range, long count) {
    TracesData.Builder data = TracesData.newBuilder();
    ScopeSpans.Builder scope =
        data.addResourceSpansBuilder()
            .setResource(Telemetry.resource(service))
            .addScopeSpansBuilder();
    for (int i = 0; i < count; i++) {
      long start = range.startUnixNanos() + ComparedRanges.lengthNanos(range) / count * i;
      scope
          .addSpansBuilder()
          .setTraceId(Telemetry.traceId(++spans))
          .setSpanId(ByteString.copyFromUtf8("any span"))
          .setStartTimeUnixNano(start)
          .setEndTimeUnixNano(start + 1);
    }
    fixture.send(Signal.TRACES, TENANT, data.build());
    fixture.tick();
  }

  private static OperationReads reads(QueryFixture fixture) {
    Call call =
        new Call(
            TenantScope.all(TENANT), SearchBudget.unlimited(new MemoryBudget(1L << 30), () -> 0));
    GetChangesRequest request =
        GetChangesRequest.newBuilder()
            .setService("risk")
            .setRange(ComparedRanges.message(RANGE))
            .build();
    return new OperationReads(new Traces(fixture.shards()), ChangeQuery.of(call, request));
  }

  private static long count(Found<List<OperationSeries>> found) {
    return found.value().getFirst().steps().getFirst().red().spanCount();
  }
}
