package io.heliograph.bench.pattern;

import static com.google.common.base.Preconditions.checkState;

import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.LogIndex;
import io.heliograph.logindex.LogIndexConfig;
import io.heliograph.logindex.pattern.LogPatterns;
import io.heliograph.logindex.pattern.MessagePattern;
import io.heliograph.logindex.search.RecordPredicate;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.logindex.search.TimeBuckets;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/**
 * How well the log index's patterns reproduce labelled groups of messages.
 *
 * <p>A pattern does not list its records. Each group therefore gets a timestamp of its own: a
 * pattern equals a group if its first and last record have that timestamp and the counts agree.
 *
 * @param accuracyPercent the share of messages whose pattern contains exactly their group
 * @param mixedPercent the share of messages whose pattern contains messages of several groups
 * @param patterns the number of patterns
 */
record GroupingScore(double accuracyPercent, double mixedPercent, int patterns) {

  private static final String TENANT = "default";
  private static final long MEMORY_BYTES = 256L << 20;

  /** Indexes the groups in an empty directory and scores their patterns. */
  static GroupingScore measure(List<List<String>> groups, Path directory) {
    long startUnixNanos = UnixNanos.of(Instant.now());
    LogPatterns found = patterns(request(groups, startUnixNanos), startUnixNanos, directory);
    checkState(
        found.statistics().complete() && found.kinds() == found.patterns().size(),
        "only %s of %s patterns were returned: %s",
        found.patterns().size(),
        found.kinds(),
        found.statistics().warnings());
    long exact = 0;
    long mixed = 0;
    for (MessagePattern pattern : found.patterns()) {
      List<String> group = groups.get(Math.toIntExact(pattern.firstUnixNanos() - startUnixNanos));
      if (pattern.last().orderUnixNanos() != pattern.firstUnixNanos()) {
        mixed += pattern.count();
      } else if (pattern.count() == group.size()) {
        exact += pattern.count();
      }
    }
    return new GroupingScore(
        100.0 * exact / found.total(), 100.0 * mixed / found.total(), found.kinds());
  }

  private static byte[] request(List<List<String>> groups, long startUnixNanos) {
    LogsData.Builder request = LogsData.newBuilder();
    ScopeLogs.Builder records = request.addResourceLogsBuilder().addScopeLogsBuilder();
    for (int group = 0; group < groups.size(); group++) {
      for (String message : groups.get(group)) {
        records
            .addLogRecordsBuilder()
            .setTimeUnixNano(startUnixNanos + group)
            .setBody(AnyValue.newBuilder().setStringValue(message));
      }
    }
    return request.build().toByteArray();
  }

  private static LogPatterns patterns(byte[] request, long unixNanos, Path directory) {
    MemoryBudget memory = new MemoryBudget(MEMORY_BYTES);
    PageStoreEnvironment environment =
        PageStoreEnvironment.onConsumerThread(
            InstantSource.system(), System::nanoTime, memory, Runnable::run, 1);
    try (LogIndex index = LogIndex.open(LogIndexConfig.DEFAULT, directory, environment);
        SearchBudget budget = SearchBudget.unlimited(memory, System::nanoTime)) {
      IngestFrame frame =
          new IngestFrame(
              Signal.LOGS,
              TENANT,
              unixNanos,
              IngestFrame.OTLP_PROTOBUF,
              request,
              0,
              request.length);
      index.consumer().apply(frame, new LogPosition(0, 0));
      index.consumer().tick(0, 1);
      TimeRange range =
          index
              .extent(TenantScope.all(TENANT), TimeRange.ALL, Filter.ALL, budget)
              .times()
              .orElseThrow();
      TimeBuckets singleBucket = TimeBuckets.of(TimeRange.ALL, range, 1);
      return index
          .patterns(
              TenantScope.all(TENANT),
              singleBucket,
              Filter.ALL,
              RecordPredicate.ALL,
              Sampling.NONE,
              budget)
          .patterns(
              singleBucket,
              all -> all,
              keys -> index.records(TenantScope.all(TENANT), keys, range, budget));
    }
  }
}
