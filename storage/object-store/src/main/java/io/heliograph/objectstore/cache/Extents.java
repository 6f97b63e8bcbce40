package io.heliograph.objectstore.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * All extents, including pending ones. An object's extents never overlap. Bytes that cannot be
 * written to disk stay on the heap for a while, so that consecutive reads do not each need a
 * request. Files are written and deleted outside the lock. Thread-safe.
 */
final class Extents {

  private static final int HEAP_BYTES_MAX = 16 << 20;

  /** A new extent, and the future that its readers wait for. */
  record Wanted(Extent extent, CompletableFuture<byte[]> bytes) {}

  /**
   * @param views the extents that cover a range, in order
   * @param wanted the new extents among them, which the caller must fetch or drop
   */
  record Claim(List<Extent.View> views, List<Wanted> wanted) {}

  private final CacheDirectory directory;
  private final long diskBytesMax;
  private final Object lock = new Object();

  @GuardedBy("lock")
  private final Map<String, NavigableMap<Long, Extent>> byKey = new HashMap<>();

  @GuardedBy("lock")
  private final LruList disk = new LruList();

  @GuardedBy("lock")
  private final LruList heap = new LruList();

  /** The size of the files that are being written. */
  @GuardedBy("lock")
  private long reservedBytes;

  Extents(CacheDirectory directory, long diskBytesMax) {
    this.directory = directory;
    this.diskBytesMax = diskBytesMax;
  }

  /** Marks the extents of a range as used, and creates one for each gap between them. */
  Claim claim(String key, Range range) {
    Claim claim = new Claim(new ArrayList<>(), new ArrayList<>());
    synchronized (lock) {
      for (long at = range.start(); at < range.end(); ) {
        Extent extent = extentAt(key, new Range(at, range.end()), claim.wanted());
        disk.touch(extent);
        heap.touch(extent);
        claim.views().add(extent.view());
        at = extent.range().end();
      }
    }
    return claim;
  }

  @GuardedBy("lock")
  private Extent extentAt(String key, Range rest, List<Wanted> wanted) {
    NavigableMap<Long, Extent> extents = byKey.computeIfAbsent(key, _ -> new TreeMap<>());
    Map.Entry<Long, Extent> before = extents.floorEntry(rest.start());
    if (before != null && before.getValue().range().end() > rest.start()) {
      return before.getValue();
    }
    Long next = extents.higherKey(rest.start());
    Range gap = next == null ? rest : rest.within(new Range(0, next));
    CompletableFuture<byte[]> bytes = new CompletableFuture<>();
    Extent extent = new Extent(key, gap, new Extent.Arrival(bytes));
    extents.put(gap.start(), extent);
    wanted.add(new Wanted(extent, bytes));
    return extent;
  }

  /** Stores the bytes of an extent, unless it was dropped during the download. */
  void keep(Extent extent, byte[] bytes) {
    List<Extent> dropped = new ArrayList<>();
    boolean isReserved = reserve(extent, dropped);
    deleteFiles(dropped);
    Optional<BlockFile> file = isReserved ? directory.write(bytes) : Optional.empty();
    dropped.clear();
    synchronized (lock) {
      reservedBytes -= isReserved ? bytes.length : 0;
      file.ifPresent(extent::moveTo);
      if (!isListed(extent)) {
        dropped.add(extent);
      } else if (file.isPresent()) {
        disk.add(extent);
      } else {
        heap.add(extent);
        shrink(heap, HEAP_BYTES_MAX, dropped);
        // On a full disk, still evict old extents to make space for new ones.
        shrink(disk, disk.sizeBytes() - (isReserved ? bytes.length : 0), dropped);
      }
    }
    deleteFiles(dropped);
  }

  private boolean reserve(Extent extent, List<Extent> dropped) {
    synchronized (lock) {
      long available = diskBytesMax - reservedBytes - extent.range().sizeBytes();
      if (available < 0 || !isListed(extent)) {
        return false;
      }
      shrink(disk, available, dropped);
      reservedBytes += extent.range().sizeBytes();
      return true;
    }
  }

  /** Drops an extent; returns false if it was already dropped. */
  boolean drop(Extent extent) {
    synchronized (lock) {
      if (!isListed(extent)) {
        return false;
      }
      unlist(extent);
    }
    deleteFiles(List.of(extent));
    return true;
  }

  void dropObjects(Predicate<String> isDropped) {
    List<String> keys;
    synchronized (lock) {
      keys = List.copyOf(byKey.keySet());
    }
    keys.stream().filter(isDropped).forEach(this::dropObject);
  }

  private void dropObject(String key) {
    List<Extent> extents;
    synchronized (lock) {
      extents = List.copyOf(byKey.getOrDefault(key, Collections.emptyNavigableMap()).values());
      for (Extent extent : extents) {
        unlist(extent);
      }
    }
    deleteFiles(extents);
  }

  long diskBytes() {
    synchronized (lock) {
      return disk.sizeBytes();
    }
  }

  /** The number of prefetched bytes that the cache can hold until they are read. */
  long capacityBytes() {
    return directory.isFailing() ? Math.min(diskBytesMax, HEAP_BYTES_MAX) : diskBytesMax;
  }

  @GuardedBy("lock")
  private void shrink(LruList lru, long sizeBytes, List<Extent> dropped) {
    while (lru.sizeBytes() > Math.max(0, sizeBytes)) {
      dropped.add(lru.oldest());
      unlist(dropped.getLast());
    }
  }

  @GuardedBy("lock")
  private boolean isListed(Extent extent) {
    Map<Long, Extent> extents = byKey.get(extent.key());
    return extents != null && extent.equals(extents.get(extent.range().start()));
  }

  @GuardedBy("lock")
  private void unlist(Extent extent) {
    disk.remove(extent);
    heap.remove(extent);
    byKey.computeIfPresent(
        extent.key(),
        (_, extents) -> {
          extents.remove(extent.range().start());
          return extents.isEmpty() ? null : extents;
        });
  }

  private void deleteFiles(List<Extent> dropped) {
    for (Extent extent : dropped) {
      if (extent.view().source() instanceof Extent.Stored(BlockFile file)) {
        directory.delete(file.path());
      }
    }
  }
}
