package io.heliograph.storage.engine.stripe;

import com.google.common.math.LongMath;
import io.heliograph.storage.Retention;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.SealedPartition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;

/** Drops the sealed partitions that exceed the retention limits. Confined to one thread. */
public final class ExpiredPartitions {

  /** A sealed partition and its stripe. */
  private record Candidate(Stripe<?> stripe, SealedPartition partition) {

    private String tenant() {
      return stripe.tenant();
    }

    private long lastReceived() {
      return partition.manifest().state().frames().maxUnixNanos();
    }

    private long midpointReceived() {
      return LongMath.mean(partition.manifest().state().frames().minUnixNanos(), lastReceived());
    }

    private long sizeBytes() {
      return partition.manifest().sizeBytes();
    }
  }

  private final Retention retention;
  private final Map<String, Long> remainingBytesByTenant = new HashMap<>();
  private final List<Candidate> oldestFirst = new ArrayList<>();
  private final Map<Stripe<?>, Queue<Candidate>> byMidpoint = new LinkedHashMap<>();
  private final Map<Candidate, DropReason> found = new LinkedHashMap<>();
  private long remainingBytes;

  private ExpiredPartitions(Retention retention) {
    this.retention = retention;
  }

  /**
   * Drops partitions that are too old at the given time, then the oldest ones while a tenant's size
   * or the total size is over its limit. Dropping a partition for size also drops the other lanes'
   * partitions for the same period, so that no period is left with only some of its rows. Open
   * partitions count towards the sizes.
   *
   * @param cutoffs for each tenant, the receive time up to which partitions exceed its size limit
   *     in all shards together
   * @return whether any partition was dropped
   */
  public static boolean drop(
      Collection<? extends Stripe<?>> stripes,
      Retention retention,
      Map<String, Long> cutoffs,
      long nowUnixNanos) {
    if (cutoffs.isEmpty() && isAllKept(stripes, retention, nowUnixNanos)) {
      return false;
    }
    ExpiredPartitions expired = new ExpiredPartitions(retention);
    for (Stripe<?> stripe : stripes) {
      stripe
          .history()
          .partitions()
          .forEach(partition -> expired.oldestFirst.add(new Candidate(stripe, partition)));
      expired.add(stripe.tenant(), stripe.unsealedBytes());
    }
    expired.find(cutoffs, nowUnixNanos);
    expired.found.forEach((candidate, reason) -> {
      PartitionReader reader = candidate.partition().reader();
      candidate.stripe().drop(candidate.partition());
      reason.report(candidate.stripe(), reader, reader.state().rows(), candidate.sizeBytes());
    });
    return !expired.found.isEmpty();
  }

  /** Called after each batch, so it uses only per-stripe totals. */
  private static boolean isAllKept(
      Collection<? extends Stripe<?>> stripes, Retention retention, long nowUnixNanos) {
    Map<String, Long> bytesByTenant = new HashMap<>();
    long totalBytes = 0;
    for (Stripe<?> stripe : stripes) {
      StripeHistory history = stripe.history();
      String tenant = stripe.tenant();
      long sizeBytes = history.sizeBytes() + stripe.unsealedBytes();
      totalBytes += sizeBytes;
      if (isTooOld(retention.ageOf(tenant), history.oldestUnixNanos(), nowUnixNanos)
          || bytesByTenant.merge(tenant, sizeBytes, Long::sum) > retention.sizeBytesOf(tenant)) {
        return false;
      }
    }
    return totalBytes <= retention.sizeBytesOfAll();
  }

  private void find(Map<String, Long> cutoffs, long nowUnixNanos) {
    oldestFirst.forEach(candidate -> add(candidate.tenant(), candidate.sizeBytes()));
    oldestFirst.sort(Comparator.comparingLong(Candidate::lastReceived));
    for (Candidate candidate : oldestFirst) {
      byMidpoint
          .computeIfAbsent(
              candidate.stripe(),
              stripe -> new PriorityQueue<>(Comparator.comparingLong(Candidate::midpointReceived)))
          .add(candidate);
    }
    // Apply per-tenant limits first: the space that they free spares other tenants' data.
    for (Candidate candidate : oldestFirst) {
      if (isTooOld(retention.ageOf(candidate.tenant()), candidate.lastReceived(), nowUnixNanos)) {
        drop(candidate, DropReason.AGE);
      } else if (isTenantTooLarge(candidate.tenant())
          || candidate.lastReceived() <= cutoffs.getOrDefault(candidate.tenant(), Long.MIN_VALUE)) {
        dropInAllLanes(candidate, DropReason.TENANT_SIZE);
      }
    }
    for (Candidate candidate : oldestFirst) {
      if (remainingBytes > retention.sizeBytesOfAll()) {
        dropInAllLanes(candidate, DropReason.SIZE);
      }
    }
  }

  private void dropInAllLanes(Candidate candidate, DropReason reason) {
    if (drop(candidate, reason)) {
      byMidpoint.forEach((stripe, partitions) -> {
        if (isSiblingLane(stripe, candidate.stripe())) {
          dropUpTo(partitions, candidate.lastReceived(), reason);
        }
      });
    }
  }

  /** Whether the stripes are different lanes for the same frames. */
  private static boolean isSiblingLane(Stripe<?> stripe, Stripe<?> other) {
    return stripe.tenant().equals(other.tenant())
        && stripe.lane().count() == other.lane().count()
        && stripe.lane().index() != other.lane().index();
  }

  /** Drops the partitions whose received time range has its midpoint at or before a time. */
  private void dropUpTo(Queue<Candidate> partitions, long unixNanos, DropReason reason) {
    while (!partitions.isEmpty() && partitions.element().midpointReceived() <= unixNanos) {
      drop(partitions.remove(), reason);
    }
  }

  /** Returns false if the partition was already selected. */
  private boolean drop(Candidate candidate, DropReason reason) {
    boolean isNew = found.putIfAbsent(candidate, reason) == null;
    if (isNew) {
      add(candidate.tenant(), -candidate.sizeBytes());
    }
    return isNew;
  }

  private void add(String tenant, long sizeBytes) {
    remainingBytes += sizeBytes;
    remainingBytesByTenant.merge(tenant, sizeBytes, Long::sum);
  }

  static boolean isTooOld(Duration age, long lastReceivedUnixNanos, long nowUnixNanos) {
    return age.isPositive() && nowUnixNanos - lastReceivedUnixNanos > age.toNanos();
  }

  private boolean isTenantTooLarge(String tenant) {
    return remainingBytesByTenant.getOrDefault(tenant, 0L) > retention.sizeBytesOf(tenant);
  }
}
