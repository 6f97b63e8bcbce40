package io.heliograph.storage.engine.shard;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.heliograph.storage.DiskSpace;
import io.heliograph.storage.Retention;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.partition.PartitionReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Applies retention to open partitions, and to those that could not be sealed. They normally end
 * long before they reach a limit; this class handles lowered limits and full disks. Confined to the
 * consumer thread, while the lanes are idle.
 */
public final class UnsealedPartitions {

  /**
   * The fraction of a limit to keep. Without headroom, new data would cause another drop at once.
   */
  private static final double KEPT_SHARE = 0.75;

  private record Open(Shard<?> shard, PartitionReader partition) {}

  private record Page(Open open, PageAddress address) {}

  private UnsealedPartitions() {}

  /**
   * Drops partitions that are too old, and the oldest pages of those that exceed a size limit even
   * without any sealed partition.
   *
   * @return whether anything was dropped
   */
  public static boolean enforce(
      Collection<? extends Shard<?>> shards,
      Retention retention,
      long nowUnixNanos,
      DiskSpace disk) {
    boolean isChanged = false;
    Map<String, List<Shard<?>>> byTenant = new LinkedHashMap<>();
    for (Shard<?> shard : shards) {
      isChanged |= dropOld(shard, retention, nowUnixNanos);
      byTenant.computeIfAbsent(shard.tenant(), _ -> new ArrayList<>()).add(shard);
    }
    for (Map.Entry<String, List<Shard<?>>> tenant : byTenant.entrySet()) {
      long limitBytes = retention.sizeBytesOf(tenant.getKey());
      isChanged |= shrink(tenant.getValue(), limitBytes, DropReason.TENANT_SIZE, disk);
    }
    return shrink(shards, retention.sizeBytesOfAll(), DropReason.SIZE, disk) || isChanged;
  }

  private static boolean dropOld(Shard<?> shard, Retention retention, long nowUnixNanos) {
    boolean isChanged = false;
    for (PartitionReader partition : shard.unsealed()) {
      long last = shard.lastReceivedUnixNanos(partition);
      if (last != Long.MIN_VALUE
          && ExpiredPartitions.isTooOld(retention.ageOf(shard.tenant()), last, nowUnixNanos)) {
        drop(shard, partition, DropReason.AGE);
        isChanged = true;
      }
    }
    return isChanged;
  }

  private static boolean shrink(
      Collection<? extends Shard<?>> shards, long limitBytes, DropReason reason, DiskSpace disk) {
    long sizeBytes = shards.stream().mapToLong(Shard::unsealedBytes).sum();
    if (sizeBytes <= limitBytes) {
      return false;
    }
    for (Shard<?> shard : shards) {
      for (PartitionReader partition : shard.unsealed()) {
        if (!shard.isLive(partition)) {
          // It is older than the open partitions, which may fit without it.
          drop(shard, partition, reason);
          return true;
        }
      }
    }
    // The pages that stay are copied before the others free their space.
    long keptBytes = disk.isExhausted() ? 0 : Math.min(limitBytes, disk.freeBytes());
    return trim(shards, KEPT_SHARE * (double) keptBytes / (double) sizeBytes, reason);
  }

  /**
   * Keeps a fraction of the open partitions' bytes, choosing the newest pages across all of them.
   */
  private static boolean trim(
      Collection<? extends Shard<?>> shards, double share, DropReason reason) {
    List<Page> oldest = new ArrayList<>();
    for (Shard<?> shard : shards) {
      for (PartitionReader open : shard.unsealed()) {
        open.pages().forEach(page -> oldest.add(new Page(new Open(shard, open), page)));
      }
    }
    oldest.sort(Comparator.comparingLong(page -> page.address.summary().maxLogOffset()));
    long roomBytes = (long) (share * (double) bytesOf(oldest.stream().map(Page::address).toList()));
    while (!oldest.isEmpty() && oldest.getLast().address.length() <= roomBytes) {
      roomBytes -= oldest.removeLast().address.length();
    }
    oldest.stream()
        .collect(groupingBy(Page::open, LinkedHashMap::new, mapping(Page::address, toList())))
        .forEach((open, pages) -> remove(open.shard, open.partition, pages, reason));
    return !oldest.isEmpty();
  }

  private static void remove(
      Shard<?> shard, PartitionReader open, List<PageAddress> pages, DropReason reason) {
    if (pages.size() == open.state().pages() - open.state().removedPages()) {
      drop(shard, open, reason);
      return;
    }
    shard.endPartitionWithout(pages);
    long rows = pages.stream().mapToLong(page -> page.summary().rowCount()).sum();
    reason.log(shard, open, rows, bytesOf(pages));
  }

  private static long bytesOf(List<PageAddress> pages) {
    return pages.stream().mapToLong(PageAddress::length).sum();
  }

  private static void drop(Shard<?> shard, PartitionReader partition, DropReason reason) {
    long sizeBytes = partition.sizeBytes();
    shard.dropUnsealed(partition);
    reason.log(shard, partition, partition.state().rows(), sizeBytes);
  }
}
