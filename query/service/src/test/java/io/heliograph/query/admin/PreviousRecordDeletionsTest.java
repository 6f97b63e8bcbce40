package io.heliograph.query.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Futures;
import com.google.protobuf.ByteString;
import io.heliograph.api.v1.PreviewDeletionResponse;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.LogFields;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.Ticks;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.ServedMethods;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.otlp.OtlpValues;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls a shard as a front server of the previous release does. */
final class PreviousRecordDeletionsTest {

  private static final Filter SMITH = new Filter.Word(LogFields.BODY, "smith");

  private QueryFixture shard;

  @BeforeEach
  void open(@TempDir Path directory) {
    shard = new QueryFixture(directory);
    List<LogRecord> records =
        Stream.of("smith left", "CORP\\tsmith", "jones")
            .map(body ->
                LogRecord.newBuilder()
                    .setTimeUnixNano(Telemetry.START_UNIX_NANOS)
                    .setBody(OtlpValues.text(body))
                    .build())
            .toList();
    shard.send(Signal.LOGS, QueryFixture.TENANT, Telemetry.logs("shop", records));
    shard.tick();
  }

  @AfterEach
  void close() {
    shard.close();
  }

  @Test
  void rules_sayWhetherWordsAfterEscapesCount() {
    var asWritten =
        new PreviousRecordDeletions.ByRules(SMITH, TimeRange.ALL, PreviousRecordDeletions.Rules.V4);
    var withEscaped =
        new PreviousRecordDeletions.ByRules(SMITH, TimeRange.ALL, PreviousRecordDeletions.Rules.V3);

    PreviewDeletionResponse preview = call("logs.preview-deletion", withEscaped);
    RecordDeletions.Deleted first = call("logs.delete-by-rules", asWritten);
    DeletedRows rest = call("logs.delete", new PreviousRecordDeletions.Plain(SMITH, TimeRange.ALL));

    assertThat(preview.getDeleted().getCount()).isEqualTo(2);
    assertThat(first.rows().count()).isOne();
    assertThat(first.escapedCount()).isOne();
    assertThat(rest.count()).isOne();
  }

  @Test
  void deletion_erasesTheErrorPatternsThatItNames() {
    TracesData.Builder spans = TracesData.newBuilder();
    var scope =
        spans
            .addResourceSpansBuilder()
            .setResource(Telemetry.resource("shop"))
            .addScopeSpansBuilder();
    for (String message : List.of("no account for smith", "out of stock")) {
      scope
          .addSpansBuilder()
          .setTraceId(Telemetry.traceId(scope.getSpansCount()))
          .setSpanId(ByteString.copyFromUtf8("12345678"))
          .setName("pay")
          .setKind(Span.SpanKind.SPAN_KIND_SERVER)
          .setStartTimeUnixNano(shard.clock.unixNanos() - 1)
          .setEndTimeUnixNano(shard.clock.unixNanos())
          .addEventsBuilder()
          .setName("exception")
          .addAttributes(Telemetry.text("exception.type", message));
    }
    shard.sendCounted(spans.build());
    shard.tick();
    assertThat(errorPatterns()).contains("no account for smith");

    DeletedRows _ = call("logs.delete", new PreviousRecordDeletions.Plain(SMITH, TimeRange.ALL));

    assertThat(errorPatterns()).containsExactly("out of stock");
  }

  private Collection<String> errorPatterns() {
    return shard.shards().local().metrics().openErrorPatterns(QueryFixture.TENANT).values();
  }

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the name decides the types
  private <Q, R> R call(String name, Q request) {
    var method = (ShardCall<Q, R>) ServedMethods.byName(shard.shardMethods()).get(name);
    try (SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(1 << 28), () -> 0)) {
      Call call = new Call(TenantScope.all(QueryFixture.TENANT), budget);
      return Ticks.until(
          Futures.submit(
              () ->
                  Objects.requireNonNull(method).part().run(shard.shards().local(), call, request),
              Thread::startVirtualThread),
          shard::tick);
    }
  }
}
