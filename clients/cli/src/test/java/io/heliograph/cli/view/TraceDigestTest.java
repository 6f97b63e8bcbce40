package io.heliograph.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.GetCriticalPathResponse;
import io.heliograph.cli.SampleTelemetry;
import io.heliograph.cli.tool.BoundedPage;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.List;
import org.junit.jupiter.api.Test;

class TraceDigestTest {

  @Test
  void digest_of_a_trace_lists_errors_and_slow_spans_and_folds_repeated_calls() {
    BoundedPage page = new BoundedPage(BoundedPage.DEFAULT_BYTES);

    new TraceDigest(SpanTree.rows(SampleTelemetry.spans()))
        .print(GetCriticalPathResponse.getDefaultInstance(), page);

    assertThat(page.toString().lines())
        .contains(
            "2023-11-14 22:13:20.000 UTC, 500.000 ms, 202 spans, 2 with errors",
            "+60.000 ms|400.000 ms|ledger book|0000000000000002|rolled back; PSQLException: could"
                + " not serialize access",
            "400.000 ms|400.000 ms|+60.000 ms|ledger book|0000000000000002",
            "shop POST /orders +0 ns, 500.000 ms, 1 error",
            " cache get +0 ns, 200.000 ms in 200 spans, the longest 1.000 ms",
            " ledger book +60.000 ms, 400.000 ms, 1 error")
        .hasSizeLessThan(40);
  }

  /** Overlapping children are subtracted once, and only for the time within their parent. */
  @Test
  void self_time_excludes_the_time_of_children() {
    List<SpanTree.Row> rows = SpanTree.rows(SampleTelemetry.spans());

    long[] own = SpanSelfTimes.nanos(rows);

    // 500 ms minus 50 for the cache and 400 for the ledger.
    assertThat(own[0]).isEqualTo(50_000_000);
    assertThat(own[1]).isEqualTo(1_000_000);
    assertThat(own[own.length - 1]).isEqualTo(400_000_000);
  }

  @Test
  void chain_of_many_thousand_calls_is_digested() {
    ScopeSpans.Builder scope = ScopeSpans.newBuilder();
    for (int i = 1; i <= 20_000; i++) {
      scope.addSpans(
          Span.newBuilder()
              .setSpanId(ByteString.fromHex(SampleTelemetry.spanId(i)))
              .setParentSpanId(ByteString.fromHex(SampleTelemetry.spanId(i - 1)))
              .setName("n" + i)
              .setEndTimeUnixNano(20_000 - i));
    }
    BoundedPage page = new BoundedPage(BoundedPage.DEFAULT_BYTES);

    new TraceDigest(SpanTree.rows(List.of(ResourceSpans.newBuilder().addScopeSpans(scope).build())))
        .print(GetCriticalPathResponse.getDefaultInstance(), page);

    assertThat(page.toString()).contains("20000 spans", "from 'calls'");
  }
}
