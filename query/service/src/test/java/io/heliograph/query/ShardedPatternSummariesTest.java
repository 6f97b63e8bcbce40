package io.heliograph.query;

import static io.heliograph.query.QueryFixture.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.pattern.LogPatterns;
import io.heliograph.logindex.pattern.MessagePattern;
import io.heliograph.logindex.pattern.PatternRollup;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.query.call.Call;
import io.heliograph.query.records.Logs;
import io.heliograph.query.records.PatternSearch;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Patterns from the summaries of three shards, in buckets with round bounds. */
class ShardedPatternSummariesTest {

  private static final long SECOND = 1_000_000_000;
  private static final long START = Telemetry.START_UNIX_NANOS;
  private static final int SHARDS = 3;
  private static final int RECORDS_PER_SHARD = 9_000;
  private static final List<String> USERS = List.of("ann", "bob", "cy", "dee", "eve", "fay");

  private final SplittableRandom random = Seeds.random("ShardedPatternSummariesTest");
  private final List<Long> times = new ArrayList<>();

  @Test
  void anyRange_hasExactCounts_inAtMostTheRequestedBuckets(@TempDir Path directory)
      throws IOException {
    try (ShardedFixture cluster = new ShardedFixture(directory, SHARDS)) {
      for (int shard = 0; shard < SHARDS; shard++) {
        cluster.send(shard, Signal.LOGS, TENANT, Telemetry.logs("gateway", records(shard)));
        cluster.checkpoint();
        cluster
            .replica(shard, 0)
            .shards()
            .local()
            .logs()
            .rollups()
            .updateAll(List.of(PatternRollup.INSTANCE));
      }
      for (int round = 0; round < 10; round++) {
        TimeRange range =
            new TimeRange(
                START + random.nextLong(-20 * SECOND, 20 * SECOND),
                START + random.nextLong(100 * SECOND, 900 * SECOND));
        int buckets = random.nextInt(4, 9);

        LogPatterns found =
            patterns(cluster, range, buckets, new Sampling(RECORDS_PER_SHARD / 16 + 1));

        assertThat(found.statistics().warnings()).isEmpty();
        assertThat(found.buckets()).hasSizeLessThanOrEqualTo(buckets);
        assertThat(found.buckets().getFirst().startUnixNanos()).isEqualTo(range.startUnixNanos());
        assertThat(found.buckets().getLast().endUnixNanos()).isEqualTo(range.endUnixNanos());
        assertThat(found.buckets().get(1).startUnixNanos() % (10 * SECOND)).isZero();
        assertThat(found.patterns()).hasSize(1);
        MessagePattern pattern = found.patterns().getFirst();
        assertThat(pattern.byTime()).isEqualTo(found.buckets().stream().map(this::count).toList());
        assertThat(pattern)
            .usingRecursiveComparison()
            .ignoringFields("byTime")
            .isEqualTo(patterns(cluster, range, buckets, Sampling.NONE).patterns().getFirst());
        assertThat(found.examples().entries()).hasSize(1);
      }
    }
  }

  /** Each shard has too few users to know that the name is a variable. */
  private List<LogRecord> records(int shard) {
    List<LogRecord> records = new ArrayList<>();
    while (records.size() < RECORDS_PER_SHARD) {
      times.add(START + random.nextLong(120 * SECOND));
      String body = "user " + USERS.get(2 * shard + random.nextInt(2)) + " logged in";
      records.add(
          LogRecord.newBuilder()
              .setTimeUnixNano(times.getLast())
              .setBody(AnyValue.newBuilder().setStringValue(body))
              .build());
    }
    return records;
  }

  private long count(LogPatterns.Bucket bucket) {
    TimeRange range = new TimeRange(bucket.startUnixNanos(), bucket.endUnixNanos());
    return times.stream().filter(range::contains).count();
  }

  private static LogPatterns patterns(
      ShardedFixture cluster, TimeRange range, int buckets, Sampling sampling) {
    Call call =
        new Call(
            TenantScope.all(TENANT), SearchBudget.unlimited(new MemoryBudget(1L << 30), () -> 0));
    return new Logs(cluster.front().shards())
        .patterns(
            call, new PatternSearch(range, Filter.ALL, Optional.empty(), 10, buckets, sampling));
  }
}
