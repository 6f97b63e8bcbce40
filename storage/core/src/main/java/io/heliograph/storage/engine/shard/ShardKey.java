package io.heliograph.storage.engine.shard;

import io.heliograph.storage.engine.lane.Lane;
import java.util.Comparator;

/** Which shard: of one tenant, one log partition and one lane. */
public record ShardKey(String tenant, int logPartition, Lane lane) implements Comparable<ShardKey> {

  private static final Comparator<ShardKey> ORDER =
      Comparator.comparing(ShardKey::tenant)
          .thenComparingInt(ShardKey::logPartition)
          .thenComparing(ShardKey::lane);

  /** No shard of the tenant comes before it. */
  public static ShardKey first(String tenant) {
    return new ShardKey(tenant, 0, Lane.ONLY);
  }

  /** All shards of the tenant come before it. */
  public static ShardKey afterLast(String tenant) {
    return new ShardKey(tenant, Integer.MAX_VALUE, Lane.ONLY);
  }

  @Override
  public int compareTo(ShardKey other) {
    return ORDER.compare(this, other);
  }
}
