package io.heliograph.storage.engine.shard;

import com.google.common.math.LongMath;
import io.heliograph.storage.Retention;
import io.heliograph.storage.partition.SealedPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/** Says which sealed partitions are to be dropped. Confined to one thread. */
public final class ExpiredPartitions {

  /** A sealed partition and where it belongs. */
  public record Candidate(Shard<?> shard, SealedPartition partition) {

    private String tenant() {
      return shard.tenant();
    }

    private long lastReceived() {
      return partition.manifest().state().frames().maxUnixNanos();
    }

    private long middleReceived() {
      return LongMath.mean(partition.manifest().state().frames().minUnixNanos(), lastReceived());
    }

    private long sizeBytes() {
      return partition.manifest().sizeBytes();
    }
  }

  private final Retention retention;
  private final Map<String, Long> leftOfTenant = new HashMap<>();
  private final List<Candidate> oldestFirst = new ArrayList<>();
  private final Map<Shard<?>, Queue<Candidate>> byMiddle = new LinkedHashMap<>();
  private final Set<Candidate> found = new LinkedHashSet<>();
  private long left;

  private ExpiredPartitions(Retention retention) {
    this.retention = retention;
  }

  /**
   * The partitions that are too old at a time, which is the log's, and the oldest ones as long as
   * their tenant's, or all, are too large. A partition that is dropped for size takes along the
   * other lanes' partitions of the same time, so that no time is left with a part of its rows.
   */
  public static List<Candidate> of(
      Collection<? extends Shard<?>> shards, Retention retention, long nowUnixNanos) {
    if (isAllKept(shards, retention, nowUnixNanos)) {
      return List.of();
    }
    ExpiredPartitions expired = new ExpiredPartitions(retention);
    for (Shard<?> shard : shards) {
      shard
          .history()
          .partitions()
          .forEach(partition -> expired.oldestFirst.add(new Candidate(shard, partition)));
    }
    return expired.at(nowUnixNanos);
  }

  /** Asked after each batch, so it looks at no partition. */
  private static boolean isAllKept(
      Collection<? extends Shard<?>> shards, Retention retention, long nowUnixNanos) {
    Map<String, Long> ofTenant = new HashMap<>();
    long ofAll = 0;
    for (Shard<?> shard : shards) {
      ShardHistory history = shard.history();
      String tenant = shard.tenant();
      ofAll += history.sizeBytes();
      if (!history.partitions().isEmpty()
          && (isTooOld(retention.ageOf(tenant), history.oldestUnixNanos(), nowUnixNanos)
              || ofTenant.merge(tenant, history.sizeBytes(), Long::sum)
                  > retention.sizeBytesOf(tenant))) {
        return false;
      }
    }
    return retention.sizeBytes() == 0 || ofAll <= retention.sizeBytes();
  }

  private List<Candidate> at(long nowUnixNanos) {
    oldestFirst.forEach(candidate -> add(candidate, candidate.sizeBytes()));
    oldestFirst.sort(Comparator.comparingLong(Candidate::lastReceived));
    for (Candidate candidate : oldestFirst) {
      byMiddle
          .computeIfAbsent(
              candidate.shard(),
              shard -> new PriorityQueue<>(Comparator.comparingLong(Candidate::middleReceived)))
          .add(candidate);
    }
    // Each tenant's own limits come first: the partitions that they drop spare other tenants'.
    for (Candidate candidate : oldestFirst) {
      if (isTooOld(retention.ageOf(candidate.tenant()), candidate.lastReceived(), nowUnixNanos)) {
        drop(candidate);
      } else if (isTenantTooLarge(candidate.tenant())) {
        dropInAllLanes(candidate);
      }
    }
    for (Candidate candidate : oldestFirst) {
      if (retention.sizeBytes() > 0 && left > retention.sizeBytes()) {
        dropInAllLanes(candidate);
      }
    }
    return List.copyOf(found);
  }

  private void dropInAllLanes(Candidate candidate) {
    if (drop(candidate)) {
      byMiddle.forEach((shard, partitions) -> {
        if (isBeside(shard, candidate.shard())) {
          dropUpTo(partitions, candidate.lastReceived());
        }
      });
    }
  }

  /** Whether they are different lanes of the same frames. */
  private static boolean isBeside(Shard<?> shard, Shard<?> other) {
    return shard.tenant().equals(other.tenant())
        && shard.lane().count() == other.lane().count()
        && shard.lane().index() != other.lane().index();
  }

  /** Drops the partitions whose frames are mostly no later than a time. */
  private void dropUpTo(Queue<Candidate> partitions, long unixNanos) {
    while (!partitions.isEmpty() && partitions.element().middleReceived() <= unixNanos) {
      drop(partitions.remove());
    }
  }

  /** False if it was dropped before. */
  private boolean drop(Candidate candidate) {
    boolean isNew = found.add(candidate);
    if (isNew) {
      add(candidate, -candidate.sizeBytes());
    }
    return isNew;
  }

  private void add(Candidate candidate, long sizeBytes) {
    left += sizeBytes;
    leftOfTenant.merge(candidate.tenant(), sizeBytes, Long::sum);
  }

  private static boolean isTooOld(Duration age, long lastReceivedUnixNanos, long nowUnixNanos) {
    return age.isPositive() && nowUnixNanos - lastReceivedUnixNanos > age.toNanos();
  }

  private boolean isTenantTooLarge(String tenant) {
    return leftOfTenant.getOrDefault(tenant, 0L) > retention.sizeBytesOf(tenant);
  }
}
