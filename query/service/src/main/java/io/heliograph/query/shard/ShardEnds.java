package io.heliograph.query.shard;

import io.heliograph.base.log.LogEnds;
import io.heliograph.base.log.LogPosition;
import java.util.List;
import java.util.Map;

/**
 * Translates log positions between a store, which calls its log partition 0, and the API, where the
 * partition is the number of the shard.
 */
public final class ShardEnds {

  private ShardEnds() {}

  /** Joins the ends of several shards' stores. An empty shard is listed with offset 0. */
  public static LogEnds join(Map<Integer, LogEnds> storeEndsByShard) {
    return new LogEnds(
        storeEndsByShard.entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(shard -> new LogPosition(shard.getKey(), shard.getValue().end(0)))
            .toList());
  }

  /** One shard's end, as its stores know it. */
  public static LogEnds ofShard(LogEnds ends, int shard) {
    return new LogEnds(List.of(new LogPosition(0, ends.end(shard))));
  }

  /** Whether {@code ends} lists a shard, even with offset 0. */
  public static boolean has(LogEnds ends, int shard) {
    return ends.positions().stream().anyMatch(end -> end.partition() == shard);
  }
}
