package io.heliograph.retention;

import static io.heliograph.query.QueryFixture.TENANT;
import static io.heliograph.retention.RuleSignal.LOGS;
import static io.heliograph.retention.RuleSignal.TRACES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.span.TraceId;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A tenth of the items have failed. They are twice as likely to be in the stored sample. */
@Tag("slow")
class StoredPreviewTest {

  private static final int ITEMS = 8_000;
  private static final Rule ERRORS = new Rule(TRACES, "{ status = error }", 1, Duration.ofDays(9));

  @Test
  void storedSample_isWeighted_andWindowsReplaceItWhereItCannotBeUsed(@TempDir Path directory) {
    try (RetentionCluster cluster = new RetentionCluster(directory, 2, 500)) {
      send(cluster, 0);
      send(cluster, 1);
      Rule severe = new Rule(LOGS, "{service_name=\"shop\"} |= \"failed\"", 1, Duration.ofDays(9));

      for (Preview.Effect effect :
          List.of(preview(cluster, TRACES, ERRORS), preview(cluster, LOGS, severe))) {
        assertThat(effect.hasWindows()).isFalse();
        assertThat(effect.examined()).isBetween(0.05, 0.7);
        assertThat(effect.extended().items())
            .isCloseTo(ITEMS / 10.0, within(effect.extended().error()));
        assertThat(effect.extended().error()).isBetween(1.0, 250.0);
      }
      assertThat(preview(cluster, LOGS, ERRORS).hasWindows()).isTrue();
    }
  }

  private static void send(RetentionCluster cluster, int shard) {
    ShardedFixture servers = cluster.servers();
    for (int first = 0; first < ITEMS; first += 500) {
      List<Span.Builder> spans = new ArrayList<>();
      List<LogRecord> records = new ArrayList<>();
      for (int item = first; item < first + 500; item++) {
        TraceId id = Items.traceId(item + 1);
        if (servers.map().homesOfTrace(TENANT, id.high(), id.low()).contains(shard)) {
          long time = Telemetry.START_UNIX_NANOS + item * 1_000_000L;
          boolean hasFailed = item % 10 == 0;
          spans.add(Items.span(item + 1, item + 1, "a", time, hasFailed));
          records.add(
              Items.record(item + 1, item + 1, time, false)
                  .setSeverityNumberValue(hasFailed ? 17 : 9)
                  .setBody(AnyValue.newBuilder().setStringValue(hasFailed ? "failed" : "done"))
                  .build());
        }
      }
      servers.send(shard, Signal.TRACES, TENANT, Items.spans(spans));
      servers.send(shard, Signal.LOGS, TENANT, Telemetry.logs("shop", records));
      servers.tick();
      servers.advance(Duration.ofMinutes(1));
      servers.tick();
    }
    servers.checkpoint();
    servers.tick();
    servers.forEachServer(server -> {
      try {
        server.shards().local().traces().rollups().updateAll(List.of());
        server.shards().local().logs().rollups().updateAll(List.of());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  private static Preview.Effect preview(RetentionCluster cluster, RuleSignal signal, Rule rule) {
    Shards shards = cluster.servers().front().shards();
    SearchBudget.Limits limits = new SearchBudget.Limits(Duration.ofHours(1), 1L << 40, 1 << 28);
    try (SearchBudget budget = new SearchBudget(limits, new MemoryBudget(1 << 28), () -> 0)) {
      Call call = new Call(TenantScope.all(TENANT), budget);
      return new PagePreview(shards, call, cluster.clock.unixNanos(), ITEMS / 40)
          .estimate(
              new Policy(signal, Duration.ofDays(3), List.of(), List.of()),
              new Policy(signal, Duration.ofDays(3), List.of(rule), List.of()),
              Volume.of(shards, call, signal, TimeRange.ALL));
    }
  }
}
