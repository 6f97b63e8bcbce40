package io.heliograph.query.log;

import io.heliograph.api.v1.GetLogPatternsResponse;
import io.heliograph.api.v1.LogPattern;
import io.heliograph.logindex.pattern.LogPatterns;
import io.heliograph.logindex.pattern.MessagePattern;
import io.heliograph.logindex.result.LogRecordId;
import io.heliograph.logindex.search.RecordKey;
import io.heliograph.query.call.Call;
import io.heliograph.query.logql.SampledStatistics;

/** Converts log patterns to API messages. */
public final class PatternMessages {

  private PatternMessages() {}

  static GetLogPatternsResponse response(Call call, LogPatterns patterns) {
    GetLogPatternsResponse.Builder response =
        GetLogPatternsResponse.newBuilder()
            .setKinds(patterns.kinds())
            .setTotal(patterns.total())
            .setSampledRecords(patterns.sampledRecords())
            .setExamples(LogMessages.batch(patterns.examples(), call.budget()))
            .setStatistics(
                SampledStatistics.of(call, patterns.statistics(), patterns.sampledRecords()));
    patterns.patterns().forEach(pattern -> response.addPatterns(message(pattern)));
    patterns.buckets().forEach(bucket -> response.addBoundsUnixNano(bucket.startUnixNanos()));
    if (!patterns.buckets().isEmpty()) {
      response.addBoundsUnixNano(patterns.buckets().getLast().endUnixNanos());
    }
    return response.build();
  }

  /** A pattern, without its example. */
  public static LogPattern message(MessagePattern pattern) {
    RecordKey last = pattern.last();
    return LogPattern.newBuilder()
        .setTemplate(pattern.template())
        .setCount(pattern.count())
        .addAllSeverityCounts(pattern.bySeverity())
        .addAllTimeCounts(pattern.byTime())
        .setFirstUnixNano(pattern.firstUnixNanos())
        .setLastUnixNano(last.orderUnixNanos())
        .setExampleId(new LogRecordId(last.partition(), last.offset(), last.index()).toString())
        .build();
  }
}
