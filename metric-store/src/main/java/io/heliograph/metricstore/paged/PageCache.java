package io.heliograph.metricstore.paged;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the memory of decoded pages. Thread-safe.
 *
 * <p>A query accesses pages millions of times, so a hit can afford neither a lock nor a hash
 * lookup. The owner of the pages therefore has an array of {@link Slots}, and a hit only marks its
 * page as used. Eviction follows the CLOCK algorithm: it takes the oldest page, but moves a marked
 * one to the end of the queue instead, and clears its mark.
 */
public final class PageCache {

  /** The memory of an entry and of its node in the queue. */
  private static final int ENTRY_BYTES = 96;

  /** An immutable value that can be loaded again. */
  public interface Page {
    /** The approximate memory of the page. */
    long sizeBytes();
  }

  private static final class Entry<P> {
    final Object loadLock = new Object();
    final AtomicReferenceArray<@Nullable Entry<P>> slots;
    final int slot;
    volatile @Nullable P page;
    long sizeBytes;

    /** Unsynchronized, because a lost mark only evicts a page early. */
    boolean isUsed;

    Entry(AtomicReferenceArray<@Nullable Entry<P>> slots, int slot) {
      this.slots = slots;
      this.slot = slot;
    }
  }

  private final long limitBytes;
  private final Object lock = new Object();
  private final SequencedSet<Entry<?>> queue = new LinkedHashSet<>();
  private long sizeBytes;
  private long loads;
  private long allowedBytes;

  /**
   * @param limitBytes only a single page that is larger exceeds it
   */
  public PageCache(long limitBytes) {
    this.limitBytes = limitBytes;
    allowedBytes = limitBytes;
  }

  public long limitBytes() {
    return limitBytes;
  }

  /** The memory of the cached pages. */
  public long sizeBytes() {
    synchronized (lock) {
      return sizeBytes;
    }
  }

  /** The number of pages that were loaded so far. */
  public long loads() {
    synchronized (lock) {
      return loads;
    }
  }

  /** Creates the slots for the pages {@code [0, count)} of a loader. */
  public <P extends Page> Slots<P> slots(int count, IntFunction<P> loader) {
    return new Slots<>(count, loader);
  }

  private void add(Entry<?> entry, long pageBytes) {
    synchronized (lock) {
      entry.sizeBytes = ENTRY_BYTES + pageBytes;
      sizeBytes += entry.sizeBytes;
      loads++;
      evict(0);
      queue.addLast(entry);
    }
  }

  /** Shrinks the cache while memory is short: it leaves three times its size to other uses. */
  public void fitTo(long freeBytes) {
    synchronized (lock) {
      allowedBytes = Math.clamp((sizeBytes + freeBytes) / 4, limitBytes / 8, limitBytes);
      evict(1);
    }
  }

  /** Keeps at least some pages, because one can exceed the limit. Requires the lock. */
  private void evict(int kept) {
    // Other threads may mark pages as fast as this one clears the marks.
    int chances = queue.size();
    while (sizeBytes > allowedBytes && queue.size() > kept) {
      Entry<?> oldest = queue.getFirst();
      if (oldest.isUsed && chances-- > 0) {
        oldest.isUsed = false;
        queue.addLast(oldest);
      } else {
        remove(oldest);
      }
    }
  }

  private void remove(Entry<?> entry) {
    synchronized (lock) {
      if (queue.remove(entry)) {
        sizeBytes -= entry.sizeBytes;
        entry.slots.set(entry.slot, null);
      }
    }
  }

  /** The numbered pages of one owner. Thread-safe. */
  public final class Slots<P extends Page> {

    private final AtomicReferenceArray<@Nullable Entry<P>> entries;
    private final IntFunction<P> loader;

    private Slots(int count, IntFunction<P> loader) {
      this.entries = new AtomicReferenceArray<>(count);
      this.loader = loader;
    }

    /** Returns a page. Concurrent misses load it once, and a failure is not cached. */
    public P page(int slot) {
      P page = cached(slot);
      return page != null ? page : load(slot);
    }

    /** Returns a page if it is in memory. */
    public @Nullable P cached(int slot) {
      Entry<P> entry = entries.get(slot);
      if (entry == null) {
        return null;
      }
      // An unconditional write would move the cache line between the cores.
      if (!entry.isUsed) {
        entry.isUsed = true;
      }
      return entry.page;
    }

    private P load(int slot) {
      Entry<P> created = new Entry<>(entries, slot);
      Entry<P> existing = entries.compareAndExchange(slot, null, created);
      Entry<P> entry = existing == null ? created : existing;
      synchronized (entry.loadLock) {
        P page = entry.page;
        if (page == null) {
          page = loader.apply(slot);
          entry.page = page;
          add(entry, page.sizeBytes());
        }
        return page;
      }
    }

    /** Evicts these pages. */
    public void clear() {
      for (int slot = 0; slot < entries.length(); slot++) {
        Entry<P> entry = entries.get(slot);
        if (entry != null) {
          remove(entry);
        }
      }
    }
  }
}
