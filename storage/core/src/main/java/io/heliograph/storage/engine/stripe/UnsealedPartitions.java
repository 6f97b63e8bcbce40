package io.heliograph.storage.engine.stripe;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.heliograph.base.file.DiskSpace;
import io.heliograph.storage.Retention;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.VolumeShares;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.lifetime.DropReason;
import io.heliograph.storage.lifetime.Lifetime;
import io.heliograph.storage.lifetime.SizeLimits;
import io.heliograph.storage.partition.LivePartition;
import io.heliograph.storage.partition.PartitionReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Applies retention to open partitions, and to those that could not be sealed. They normally end
 * long before they reach a limit; this class handles lowered limits, small volumes and full disks.
 * Confined to the consumer thread, while the lanes are idle.
 */
final class UnsealedPartitions {

  /**
   * The fraction of a limit to keep. Without headroom, new data would cause another drop at once.
   */
  private static final double KEPT_SHARE = 0.75;

  private record Open(Stripe<?> stripe, PartitionReader partition) {}

  private record Page(Open open, PageAddress address) {}

  private UnsealedPartitions() {}

  /**
   * Drops the oldest pages of the partitions that exceed a size limit even without any sealed
   * partition, and ends those that are too large for the volume.
   *
   * @return whether anything was dropped
   */
  static boolean enforce(
      Collection<? extends Stripe<?>> stripes,
      Lifetime lifetime,
      SizeLimits<?> limits,
      RetentionGuard guard) {
    Retention retention = lifetime.configured();
    VolumeShares volume = guard.volume();
    DiskSpace disk = guard.disk();
    boolean isChanged = false;
    Map<String, List<Stripe<?>>> byTenant = new LinkedHashMap<>();
    for (Stripe<?> stripe : stripes) {
      byTenant.computeIfAbsent(stripe.tenant(), _ -> new ArrayList<>()).add(stripe);
    }
    for (Map.Entry<String, List<Stripe<?>>> tenant : byTenant.entrySet()) {
      List<Stripe<?>> own = tenant.getValue();
      isChanged |=
          !limits.isWaiting(tenant.getKey())
              && (shrink(own, retention.sizeBytesOf(tenant.getKey()), DropReason.TENANT_SIZE, disk)
                  || shrink(own, volume.tenantBytes(lifetime.signal()), DropReason.VOLUME, disk));
    }
    isChanged |=
        !limits.isWaiting() && shrink(stripes, retention.sizeBytesOfAll(), DropReason.SIZE, disk);
    if (liveBytes(stripes) > volume.openBytes() && !disk.isExhausted()) {
      Collections.max(byTenant.values(), Comparator.comparingLong(UnsealedPartitions::liveBytes))
          .forEach(Stripe::endLivePartition);
    }
    return isChanged;
  }

  private static long liveBytes(Collection<? extends Stripe<?>> stripes) {
    long sizeBytes = 0;
    for (Stripe<?> stripe : stripes) {
      LivePartition live = stripe.live();
      sizeBytes += live == null ? 0 : live.reader().sizeBytes();
    }
    return sizeBytes;
  }

  static boolean dropOld(Stripe<?> stripe, Lifetime lifetime, long nowUnixNanos) {
    boolean isChanged = false;
    for (PartitionReader partition : stripe.unsealed()) {
      long last = stripe.lastReceivedUnixNanos(partition);
      if (last != Long.MIN_VALUE && lifetime.isExpired(stripe.tenant(), last, nowUnixNanos)) {
        drop(stripe, partition, DropReason.AGE);
        isChanged = true;
      }
    }
    return isChanged;
  }

  private static boolean shrink(
      Collection<? extends Stripe<?>> stripes, long limitBytes, DropReason reason, DiskSpace disk) {
    long sizeBytes = stripes.stream().mapToLong(Stripe::unsealedBytes).sum();
    if (sizeBytes <= limitBytes) {
      return false;
    }
    for (Stripe<?> stripe : stripes) {
      for (PartitionReader partition : stripe.unsealed()) {
        if (!stripe.isLive(partition)) {
          // It is older than the open partitions, which may fit without it.
          drop(stripe, partition, reason);
          return true;
        }
      }
    }
    // The pages that stay are copied before the others free their space.
    long keptBytes = disk.isExhausted() ? 0 : Math.min(limitBytes, disk.freeBytes());
    return trim(stripes, KEPT_SHARE * (double) keptBytes / (double) sizeBytes, reason);
  }

  /**
   * Keeps a fraction of the open partitions' bytes, choosing the newest pages across all of them.
   */
  private static boolean trim(
      Collection<? extends Stripe<?>> stripes, double share, DropReason reason) {
    List<Page> oldest = new ArrayList<>();
    for (Stripe<?> stripe : stripes) {
      for (PartitionReader open : stripe.unsealed()) {
        open.pages().forEach(page -> oldest.add(new Page(new Open(stripe, open), page)));
      }
    }
    oldest.sort(Comparator.comparingLong(page -> page.address.summary().maxLogOffset()));
    long availableBytes =
        (long) (share * (double) bytesOf(oldest.stream().map(Page::address).toList()));
    while (!oldest.isEmpty() && oldest.getLast().address.length() <= availableBytes) {
      availableBytes -= oldest.removeLast().address.length();
    }
    oldest.stream()
        .collect(groupingBy(Page::open, LinkedHashMap::new, mapping(Page::address, toList())))
        .forEach((open, pages) -> remove(open.stripe, open.partition, pages, reason));
    return !oldest.isEmpty();
  }

  private static void remove(
      Stripe<?> stripe, PartitionReader open, List<PageAddress> pages, DropReason reason) {
    if (pages.size() == open.state().pages() - open.state().removedPages()) {
      drop(stripe, open, reason);
      return;
    }
    long last = pages.stream().mapToLong(page -> page.summary().maxTimeUnixNanos()).max().orElse(0);
    stripe.droppingForSize(
        reason, ExpiredPartitions.horizon(last, stripe.lastReceivedUnixNanos(open)));
    stripe.endPartitionWithout(pages);
    long rows = pages.stream().mapToLong(page -> page.summary().rowCount()).sum();
    ExpiredPartitions.report(reason, stripe, open, rows, bytesOf(pages));
  }

  private static long bytesOf(List<PageAddress> pages) {
    return pages.stream().mapToLong(PageAddress::length).sum();
  }

  private static void drop(Stripe<?> stripe, PartitionReader partition, DropReason reason) {
    long sizeBytes = partition.sizeBytes();
    if (reason != DropReason.AGE) {
      // The state lacks the times of the rows that are not committed.
      long received = stripe.lastReceivedUnixNanos(partition);
      long last = ExpiredPartitions.horizon(partition.state().maxTimeUnixNanos(), received);
      stripe.droppingForSize(reason, Math.max(last, received));
    }
    stripe.dropUnsealed(partition);
    ExpiredPartitions.report(reason, stripe, partition, partition.state().rows(), sizeBytes);
  }
}
