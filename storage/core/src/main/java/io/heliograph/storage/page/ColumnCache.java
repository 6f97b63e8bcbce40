package io.heliograph.storage.page;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.google.common.collect.Iterables;
import io.heliograph.base.encoding.ByteHash;
import io.heliograph.base.file.ReadableFile;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Caches the decompressed columns and the directories of pages that queries read repeatedly.
 *
 * <p>A column is admitted on its second read, so a single scan leaves nothing behind, or
 * {@linkplain #admitsPaced later}. A full cache admits nothing instead of evicting, so a repeated
 * scan of more data than fits still hits for the part that fits. Entries are removed when they are
 * idle, when their file is closed, or when other data or the garbage collector needs their memory.
 *
 * <p>Keys hold the opened file of one partition, in which a page never changes. Entries therefore
 * cannot be stale, and tenants never share them. Thread-safe.
 */
public final class ColumnCache {

  /** Caches nothing. */
  public static final ColumnCache NONE = new ColumnCache(0);

  /** An entry that was not read for this long is removed. */
  static final Duration IDLE_MAX = Duration.ofMinutes(3);

  /** Columns above this size may fill only three quarters: small ones save more time per byte. */
  private static final long LARGE_BYTES = 128 << 10;

  private static final long ENTRY_OVERHEAD_BYTES = 200;

  /** Copying a column into a growing heap costs about as much as decoding it this many times. */
  static final int DECODED_BYTES_PER_ADMITTED_BYTE = 4;

  /**
   * @param offset the offset of a page's directory or of a column in the file
   */
  record Key(ReadableFile file, long offset) {}

  private static final class Entry extends SoftReference<Object> {
    final long sizeBytes;
    volatile long readNanos;

    Entry(Object value, long sizeBytes, long readNanos) {
      super(value);
      this.sizeBytes = sizeBytes;
      this.readNanos = readNanos;
    }
  }

  private final long capacityBytes;

  /** The capacity, less the memory that was {@linkplain #yieldTo yielded}. */
  private volatile long limitBytes;

  private final ConcurrentMap<Key, Entry> entries = new ConcurrentHashMap<>();
  private final AtomicLong sizeBytes = new AtomicLong();

  /** The bytes to decode before the next {@linkplain #admitsPaced paced} admission. */
  private final AtomicLong debtBytes = new AtomicLong();

  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();
  private volatile @Nullable FirstReads firstReads;

  /** The sum of the times passed to {@link #expire}. */
  private volatile long nowNanos;

  /**
   * @param capacityBytes 0 disables the cache
   */
  public ColumnCache(long capacityBytes) {
    checkArgument(
        capacityBytes >= 0, "invalid column cache size: %s bytes (expected: >= 0)", capacityBytes);
    this.capacityBytes = capacityBytes;
    this.limitBytes = capacityBytes;
  }

  /** The cached value, or null. */
  @Nullable Object find(Key key) {
    if (capacityBytes == 0) {
      return null;
    }
    Entry entry = entries.get(key);
    Object value = entry == null ? null : entry.get();
    (value == null ? misses : hits).increment();
    if (entry != null && value == null) {
      remove(key, entry);
    } else if (entry != null && entry.readNanos != nowNanos) {
      entry.readNanos = nowNanos;
    }
    return value;
  }

  boolean contains(Key key) {
    return entries.containsKey(key);
  }

  /** Records a cache miss, and returns whether the value should be {@linkplain #add added}. */
  boolean admits(Key key, long valueBytes) {
    return hasRoom(sizeBytes.get(), valueBytes) && wasRead(key);
  }

  /**
   * Like {@link #admits}, but in proportion to the bytes that queries have {@link #decoded}, so
   * that filling the cache slows no query by much.
   */
  boolean admitsPaced(Key key, long valueBytes) {
    return admits(key, valueBytes)
        && debtBytes.compareAndSet(0, DECODED_BYTES_PER_ADMITTED_BYTE * valueBytes);
  }

  /** Records the decoding of all or part of a column whose admission is paced. */
  void decoded(long bytes) {
    if (debtBytes.get() > 0) {
      debtBytes.updateAndGet(debt -> Math.max(0, debt - bytes));
    }
  }

  private boolean hasRoom(long usedBytes, long valueBytes) {
    long limit = valueBytes > LARGE_BYTES ? limitBytes - limitBytes / 4 : limitBytes;
    return valueBytes + ENTRY_OVERHEAD_BYTES <= limit - usedBytes;
  }

  /* Threads that replace the filter at the same time only delay some admissions. */
  private boolean wasRead(Key key) {
    FirstReads reads = firstReads;
    if (reads == null || reads.isFull()) {
      reads = new FirstReads(nowNanos);
      firstReads = reads;
    }
    return !reads.add(ByteHash.hash(key.file().hashCode(), key.offset()));
  }

  /** Caches an immutable value if there is room. */
  void add(Key key, Object value, long valueBytes) {
    Entry entry = new Entry(value, valueBytes + ENTRY_OVERHEAD_BYTES, nowNanos);
    long usedBytes = sizeBytes.getAndAdd(entry.sizeBytes);
    if (!hasRoom(usedBytes, valueBytes) || entries.putIfAbsent(key, entry) != null) {
      sizeBytes.addAndGet(-entry.sizeBytes);
    }
  }

  private void remove(Key key, Entry entry) {
    if (entries.remove(key, entry)) {
      sizeBytes.addAndGet(-entry.sizeBytes);
    }
  }

  /**
   * Removes the entries that are idle or whose file is closed. One thread calls it periodically.
   *
   * @param elapsed the time since the previous call
   */
  public void expire(Duration elapsed) {
    long now = nowNanos + elapsed.toNanos();
    nowNanos = now;
    long oldest = now - IDLE_MAX.toNanos();
    entries.forEach((key, entry) -> {
      if (entry.readNanos <= oldest || entry.refersTo(null) || key.file().isClosed()) {
        remove(key, entry);
      }
    });
    FirstReads reads = firstReads;
    if (reads != null && reads.sinceNanos() <= oldest) {
      firstReads = null;
    }
  }

  /** Removes all entries, and forgets which columns were read. */
  public void clear() {
    entries.forEach(this::remove);
    firstReads = null;
    debtBytes.set(0);
  }

  /**
   * Gives up as much capacity as other data takes, but at most three quarters, and removes the
   * least recently read entries that no longer fit. Each call replaces the previous one.
   */
  public void yieldTo(long otherBytes) {
    limitBytes = Math.clamp(capacityBytes - otherBytes, capacityBytes / 4, capacityBytes);
    if (sizeBytes.get() <= limitBytes) {
      return;
    }
    // Concurrent reads change the times, so they cannot be sorted in place.
    SortedMap<Long, List<Map.Entry<Key, Entry>>> byTime =
        entries.entrySet().stream()
            .collect(groupingBy(cached -> cached.getValue().readNanos, TreeMap::new, toList()));
    for (Map.Entry<Key, Entry> cached : Iterables.concat(byTime.values())) {
      if (sizeBytes.get() > limitBytes) {
        remove(cached.getKey(), cached.getValue());
      }
    }
  }

  /** The estimated heap usage of all entries. */
  public long sizeBytes() {
    return sizeBytes.get();
  }

  /** Reads of columns and directories that were served from the cache. */
  public long hits() {
    return hits.sum();
  }

  /** Reads that missed the cache. */
  public long misses() {
    return misses.sum();
  }
}
