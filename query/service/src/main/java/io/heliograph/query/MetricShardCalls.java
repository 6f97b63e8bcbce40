package io.heliograph.query;

import io.heliograph.query.admin.PointDeletions;
import io.heliograph.query.change.SeriesChanges;
import io.heliograph.query.promql.PromqlShardCalls;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.shard.ShardMethod;
import java.util.List;
import java.util.stream.Stream;

/** The registry of shard methods for data points. */
final class MetricShardCalls {

  static final List<ShardMethod> ALL =
      Stream.of(
              Metrics.SHARD_METHODS,
              PromqlShardCalls.ALL,
              SeriesChanges.SHARD_METHODS,
              PointDeletions.SHARD_METHODS)
          .flatMap(List::stream)
          .toList();

  private MetricShardCalls() {}
}
