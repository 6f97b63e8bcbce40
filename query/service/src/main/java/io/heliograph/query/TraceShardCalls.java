package io.heliograph.query;

import io.heliograph.query.admin.SpanDeletions;
import io.heliograph.query.dependency.DependencyApi;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.spancopy.LendingCalls;
import io.heliograph.query.spans.Traces;
import io.heliograph.query.traceql.SpanWindows;
import io.heliograph.query.traceql.TraceExtents;
import io.heliograph.query.traceql.TraceMetrics;
import java.util.List;
import java.util.stream.Stream;

/** The registry of shard methods for spans. */
final class TraceShardCalls {

  static final List<ShardMethod> ALL =
      Stream.of(
              Traces.SHARD_METHODS,
              LendingCalls.SHARD_METHODS,
              TraceMetrics.SHARD_METHODS,
              TraceExtents.SHARD_METHODS,
              DependencyApi.SHARD_METHODS,
              SpanWindows.SHARD_METHODS,
              SpanDeletions.SHARD_METHODS)
          .flatMap(List::stream)
          .toList();

  private TraceShardCalls() {}
}
