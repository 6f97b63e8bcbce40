package io.heliograph.storage.lifetime;

import com.google.common.collect.Maps;
import com.google.common.math.LongMath;
import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.file.HumanUnits;
import io.heliograph.storage.LimitsInForce.Entry;
import io.heliograph.storage.Retention;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.VolumeShares;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides how much of its volume a server uses, and whose data goes when that is used up. See
 * docs/adr/0108-limits-from-the-volume.md.
 *
 * <p>The <i>capacity</i> is the size of the stores and the ingest log, plus the free space above
 * the minimum. The <i>target</i> is the capacity less some headroom for sealing, merges and bursts.
 * The target cannot be the limit: it falls when another program fills the disk, and the data of an
 * earlier release can exceed it. So the limit rises with the target, but falls only to the used
 * size plus half of the remaining room. Old data then makes room only for new data. Only a disk
 * that stays full for {@code retention-delay} lowers the limit to the target.
 *
 * <p>Example, with a capacity of 100 GB and a target of 80 GB. The server uses 60 GB, and its limit
 * is 80 GB. Another program takes 30 GB: the target falls to 56 GB, and the limit to 65 GB. The
 * program takes the rest: exports are rejected, and the limit stays. If the program deletes its
 * files within the delay, the limit is 80 GB again, and nothing was dropped.
 *
 * <p>The largest users give up their oldest data: first the signals are cut to a common size, and
 * then the tenants of each. With a limit of 80 GB, 5 GB of metrics, 30 GB of traces and 50 GB of
 * logs, only the logs shrink, to 45 GB. With an object store, data is evicted instead. That loses
 * nothing, so it follows the target at once.
 *
 * <p>Confined to one thread, except for {@link #spareBytes}.
 */
public final class VolumeLimit {

  private static final String NAME = DropReason.VOLUME.setting();
  private static final long MIB = 1 << 20;
  private static final long NOT_FULL = Long.MAX_VALUE;

  /** A store's open data may take this fraction of the limit. */
  private static final int OPEN_DIVISOR = 16;

  /** A replica that ends a partition early no longer shares it with the others, so it waits. */
  private static final int REPLICA_OPEN_DIVISOR = 4;

  /** The limit is saved when it has changed by this fraction. */
  private static final int SAVED_DIVISOR = 256;

  private final RetentionGuard guard;
  private final long logBytesMax;
  private final boolean isReplica;
  private final boolean canEvict;
  private volatile long spareBytes = Long.MAX_VALUE;
  private long limitBytes;
  private long fullSinceUnixNanos = NOT_FULL;
  private boolean isStarted;

  /**
   * @param logBytesMax the size limit of the ingest log
   * @param isReplica whether other servers may build the same partitions
   * @param canEvict whether the server uploads its sealed data to an object store
   */
  public VolumeLimit(RetentionGuard guard, long logBytesMax, boolean isReplica, boolean canEvict) {
    this.guard = guard;
    this.logBytesMax = logBytesMax;
    this.isReplica = isReplica;
    this.canEvict = canEvict;
  }

  /** The default size limit of the ingest log on a volume. */
  public static long defaultLogBytes(long volumeBytes) {
    return Math.clamp(volumeBytes / 10, 16 * MIB, 100L << 30);
  }

  /** The default size of a segment of the ingest log, which is deleted only as a whole. */
  public static long defaultSegmentBytes(long logBytesMax) {
    return Math.min(logBytesMax / 16, 128 * MIB);
  }

  /**
   * The default minimum of free space. The stores need it to index the log after exports are
   * rejected. A share of a large disk could exceed all that is free.
   */
  public static long defaultMinFreeBytes(long volumeBytes) {
    return Math.min(defaultLogBytes(volumeBytes), Math.min(volumeBytes / 4, 1L << 30));
  }

  /** The default size of the object store's cache. Other files may take most of the volume. */
  public static long defaultCacheBytes(long volumeBytes, long freeBytes) {
    return Math.min(volumeBytes / 10, freeBytes / 2);
  }

  /** How much the stores may grow before data is dropped; {@code Long.MAX_VALUE} if unlimited. */
  public long spareBytes() {
    return spareBytes;
  }

  /**
   * Measures the free space, and passes the shares to the stores.
   *
   * @param localBytes by signal, the size of each tenant's data on the volume
   * @param logBytes the size of the ingest log on the volume
   */
  public void update(Map<String, List<Long>> localBytes, long logBytes) {
    long freeBytes = guard.disk().freeBytes();
    if (freeBytes == Long.MAX_VALUE) {
      return;
    }
    DiskSpace disk = new DiskSpace(() -> freeBytes, guard.disk().minFreeBytes());
    Map<String, Long> signalBytes = Maps.transformValues(localBytes, VolumeLimit::sum);
    long storedBytes = sum(signalBytes.values());
    long usedBytes = storedBytes + logBytes;
    long roomBytes = freeBytes - disk.minFreeBytes();
    long capacityBytes = Math.max(0, usedBytes + roomBytes);
    long targetBytes =
        capacityBytes - Math.min(capacityBytes / 4, capacityBytes / 10 + logBytesMax);
    if (!isStarted) {
      isStarted = true;
      limitBytes = Math.max(savedBytes(), usedBytes);
    }
    if (!disk.isFull()) {
      limitBytes = Math.min(limitBytes, usedBytes + roomBytes / 2);
    }
    limitBytes = Math.max(limitBytes, targetBytes);
    // Without a target, not even an empty server would accept data.
    followAfterDelay(
        !canEvict && disk.isFull() && targetBytes > 0 && limitBytes >= usedBytes,
        targetBytes,
        usedBytes);
    save();
    long openBytes = Math.max(MIB, limitBytes / (isReplica ? REPLICA_OPEN_DIVISOR : OPEN_DIVISOR));
    // The backlog of a failed store must not displace all history.
    long storedBytesMax = limitBytes - Math.min(logBytes, limitBytes / 4);
    spareBytes =
        canEvict || limitBytes == Long.MAX_VALUE
            ? Long.MAX_VALUE
            : Math.max(0, storedBytesMax - storedBytes);
    guard.shareVolume(
        canEvict
            ? new VolumeShares(Map.of(), openBytes, Math.max(0, usedBytes - targetBytes))
            : new VolumeShares(shares(localBytes, signalBytes, storedBytesMax), openBytes, 0));
  }

  /** Lowers the limit to the target once the disk has been full for the delay, and warns before. */
  private void followAfterDelay(boolean isStuck, long targetBytes, long usedBytes) {
    long now = guard.trustedUnixNanos();
    fullSinceUnixNanos = isStuck ? Math.min(fullSinceUnixNanos, now) : NOT_FULL;
    long deadline = LongMath.saturatedAdd(fullSinceUnixNanos, guard.loweringDelay().toNanos());
    if (isStuck && now >= deadline) {
      limitBytes = targetBytes;
      fullSinceUnixNanos = NOT_FULL;
    }
    if (fullSinceUnixNanos == NOT_FULL || limitBytes == targetBytes) {
      guard.reportLowered(NAME, "", Long.MIN_VALUE);
    } else {
      guard.reportLowered(
          NAME,
          "unless space is freed, the full disk will delete about %s of the server's %s at %s"
              .formatted(
                  HumanUnits.size(usedBytes - targetBytes),
                  HumanUnits.size(usedBytes),
                  guard.wallTimeAt(deadline).truncatedTo(ChronoUnit.MINUTES)),
          deadline);
    }
  }

  private long savedBytes() {
    return guard.limits().of(NAME).map(it -> it.enforced().sizeBytesOfAll()).orElse(Long.MAX_VALUE);
  }

  /** Otherwise each restart would grant half of the remaining room again, until none is left. */
  private void save() {
    if (Math.abs(savedBytes() - limitBytes) > limitBytes / SAVED_DIVISOR) {
      Retention limit = new Retention(Duration.ZERO, limitBytes);
      guard.limits().put(NAME, new Entry(limit, limit, 0));
    }
  }

  private static Map<String, Long> shares(
      Map<String, List<Long>> localBytes, Map<String, Long> signalBytes, long storedBytesMax) {
    long signalBytesMax = level(signalBytes.values(), storedBytesMax);
    Map<String, Long> shares = new HashMap<>();
    localBytes.forEach((signal, tenants) -> {
      if (sum(tenants) > signalBytesMax) {
        shares.put(signal, level(tenants, signalBytesMax));
      }
    });
    return shares;
  }

  /**
   * The size to which the largest users must shrink so that all fit, or {@code Long.MAX_VALUE} if
   * they do. For sizes of 1, 5 and 9, and a total of 9, it is 4.
   */
  private static long level(Collection<Long> sizes, long totalBytes) {
    long leftBytes = totalBytes;
    int users = sizes.size();
    for (long size : sizes.stream().sorted().toList()) {
      if (size > leftBytes / users) {
        return leftBytes / users;
      }
      leftBytes -= size;
      users--;
    }
    return Long.MAX_VALUE;
  }

  private static long sum(Collection<Long> sizes) {
    return sizes.stream().mapToLong(Long::longValue).sum();
  }
}
