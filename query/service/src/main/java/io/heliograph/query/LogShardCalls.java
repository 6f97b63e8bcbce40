package io.heliograph.query;

import io.heliograph.query.admin.RecordDeletions;
import io.heliograph.query.explain.Explanations;
import io.heliograph.query.records.Logs;
import io.heliograph.query.shard.ShardMethod;
import java.util.List;
import java.util.stream.Stream;

/** The registry of shard methods for log records. */
final class LogShardCalls {

  static final List<ShardMethod> ALL =
      Stream.of(Logs.SHARD_METHODS, Explanations.SHARD_METHODS, RecordDeletions.SHARD_METHODS)
          .flatMap(List::stream)
          .toList();

  private LogShardCalls() {}
}
