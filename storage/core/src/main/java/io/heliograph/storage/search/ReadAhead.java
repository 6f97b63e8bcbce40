package io.heliograph.storage.search;

import io.heliograph.base.file.StorageException;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.partition.PartitionReader;
import java.io.IOException;
import java.util.Queue;

/**
 * Prefetches a scan's next evicted pages into the cache, each on a virtual thread, to keep the
 * network busy. Prefetching starts only when a page is opened, because many scans only count pages.
 * It stays ahead by about as many bytes as were opened so far, because most searches end early.
 * Thread-safe.
 */
final class ReadAhead {

  /** Enough to keep a network of several gigabits per second busy despite request latency. */
  private static final long AHEAD_BYTES_MAX = 16 << 20;

  private static final int AHEAD_PAGES_MAX = 64;

  /** A page of an evicted partition in a scan. Its state is guarded by the lock. */
  static final class Page {

    private final PartitionReader partition;
    private final PageAddress address;
    private boolean isStarted;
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

  /** Bytes of the pages whose fetch has begun, and that the scan has not returned yet. */
  private long aheadBytes;

  private int aheadPages;

  /**
   * @param waiting an empty queue that returns pages in scan order
   */
  ReadAhead(Queue<Page> waiting) {
    this.waiting = waiting;
  }

  /** Queues a page that the scan will reach. */
  void add(Page page) {
    synchronized (lock) {
      waiting.add(page);
    }
  }

  /** Records that the scan has returned a page. */
  void given(Page page) {
    synchronized (lock) {
      page.isGiven = true;
      if (page.isStarted) {
        aheadBytes -= page.address.length();
        aheadPages--;
      }
      while (!waiting.isEmpty() && waiting.element().isGiven) {
        waiting.remove();
      }
    }
  }

  /** Records that a page is about to be read, and starts further prefetches. */
  void opened(Page page) {
    synchronized (lock) {
      openedBytes += page.address.length();
      while (hasRoom() && !waiting.isEmpty()) {
        begin(waiting.remove());
      }
    }
  }

  /** Whether there is prefetch capacity left but no page queued. */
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
      page.isStarted = true;
      aheadBytes += page.address.length();
      aheadPages++;
      inBackground(page.partition, () -> fetch(page.partition, page.address));
    }
  }

  /**
   * Reads a partition on a virtual thread, which holds its own reference as no caller awaits it.
   */
  static void inBackground(PartitionReader partition, Runnable reading) {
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
      // The actual read of the page reports any failure.
    }
  }
}
