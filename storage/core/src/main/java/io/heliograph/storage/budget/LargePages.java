package io.heliograph.storage.budget;

import io.heliograph.base.process.MemoryBudget;

/**
 * Reserves the working memory of a search that meets an unusually large page. Thread-safe.
 *
 * <p>Pages are small, so the number of threads bounds the memory of decoding them. But a stored
 * page can have a row of 38 MiB, of which a search makes several copies in buffers that it does not
 * count. A few such searches at once would exhaust the heap.
 */
final class LargePages {

  private static final String TAG = "large pages";

  private static final long LARGE_BYTES = 20 << 20;

  /** The columns, a buffer that doubles while it encodes the row, and the copy that is kept. */
  private static final int COPIES = 5;

  private final MemoryBudget process;
  private long reservedBytes;
  private boolean isClosed;

  LargePages(MemoryBudget process) {
    this.process = process;
  }

  /**
   * @param pageBytes the size of one page's decoded columns, including the next one
   * @throws io.heliograph.base.file.CapacityExceededException if the memory is not available
   */
  void decoding(long pageBytes) {
    if (pageBytes > LARGE_BYTES) {
      growTo(COPIES * pageBytes);
    }
  }

  private synchronized void growTo(long bytes) {
    if (bytes > reservedBytes && !isClosed) {
      process.reserve(TAG, bytes - reservedBytes);
      reservedBytes = bytes;
    }
  }

  synchronized void close() {
    isClosed = true;
    if (reservedBytes > 0) {
      process.release(TAG, reservedBytes);
      reservedBytes = 0;
    }
  }
}
