package io.heliograph.storage.search;

import io.heliograph.storage.file.StorageException;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.partition.PartitionReader;
import java.io.IOException;
import java.util.Queue;

/**
 * Has the next evicted pages of a scan fetched into the cache, each by a virtual thread, so that
 * the network is kept busy. Nothing is fetched before a page is opened, for many scans only count
 * them; and no more than was opened, for most searches end early. Thread-safe.
 */
final class ReadAhead {

  /** Keeps a network of some gigabits busy, however long its requests take. */
  private static final long AHEAD_BYTES_MAX = 16 << 20;

  private static final int AHEAD_PAGES_MAX = 64;

  /** A page of an evicted partition in a scan. Its state is guarded by the lock. */
  static final class Page {

    private final PartitionReader partition;
    private final PageAddress address;
    private boolean isBegun;
    private boolean isGiven;

    Page(PartitionReader partition, PageAddress address) {
      this.partition = partition;
      this.address = address;
    }

    PageSummary summary() {
      return address.summary();
    }
  }

  private final Object lock = new Object();
  private final Queue<Page> waiting;
  private long openedBytes;

  /** Bytes of the pages whose fetch has begun, and that the scan has not given out yet. */
  private long aheadBytes;

  private int aheadPages;

  /**
   * @param waiting empty; gives pages in the order of the scan
   */
  ReadAhead(Queue<Page> waiting) {
    this.waiting = waiting;
  }

  /** The scan will come to a page. */
  void add(Page page) {
    synchronized (lock) {
      waiting.add(page);
    }
  }

  /** The scan has come to it. */
  void given(Page page) {
    synchronized (lock) {
      page.isGiven = true;
      if (page.isBegun) {
        aheadBytes -= page.address.length();
        aheadPages--;
      }
      while (!waiting.isEmpty() && waiting.element().isGiven) {
        waiting.remove();
      }
    }
  }

  /** Somebody is about to read it. */
  void opened(Page page) {
    synchronized (lock) {
      openedBytes += page.address.length();
      while (hasRoom() && !waiting.isEmpty()) {
        begin(waiting.remove());
      }
    }
  }

  /** Whether it would fetch more pages than it knows of. */
  boolean wantsMore() {
    synchronized (lock) {
      return hasRoom() && waiting.isEmpty();
    }
  }

  private boolean hasRoom() {
    return aheadBytes < Math.min(openedBytes, AHEAD_BYTES_MAX) && aheadPages < AHEAD_PAGES_MAX;
  }

  private void begin(Page page) {
    if (!page.isGiven) {
      page.isBegun = true;
      aheadBytes += page.address.length();
      aheadPages++;
      beside(page.partition, () -> fetch(page.partition, page.address));
    }
  }

  /** Has a virtual thread read a partition. Nobody waits for it, so it has a lease of its own. */
  static void beside(PartitionReader partition, Runnable reading) {
    partition.retain();
    Thread.ofVirtual()
        .name("read-ahead")
        .start(() -> {
          try {
            reading.run();
          } finally {
            partition.release();
          }
        });
  }

  static void fetch(PartitionReader partition, PageAddress page) {
    try {
      partition.fetch(page);
    } catch (IOException | StorageException e) {
      // The page's reader is told.
    }
  }
}
