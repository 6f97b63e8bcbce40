package io.heliograph.storage.engine.shard;

import io.heliograph.storage.engine.lane.Lane;
import java.util.Comparator;

/** Identifies a shard by tenant, log partition and lane. */
public record ShardKey(String tenant, int logPartition, Lane lane) implements Comparable<ShardKey> {

  private static final Comparator<ShardKey> ORDER =
      Comparator.comparing(ShardKey::tenant)
          .thenComparingInt(ShardKey::logPartition)
          .thenComparing(ShardKey::lane);

  /** The inclusive lower bound of a tenant's keys. */
  public static ShardKey first(String tenant) {
    return new ShardKey(tenant, 0, Lane.ONLY);
  }

  /** The exclusive upper bound of a tenant's keys. */
  public static ShardKey afterLast(String tenant) {
    return new ShardKey(tenant, Integer.MAX_VALUE, Lane.ONLY);
  }

  @Override
  public int compareTo(ShardKey other) {
    return ORDER.compare(this, other);
  }
}
