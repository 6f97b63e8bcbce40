package io.heliograph.objectstore.cache;

import static io.heliograph.objectstore.cache.Range.BLOCK_BYTES;
import static io.heliograph.objectstore.cache.Range.REQUEST_BYTES_MAX;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A series of reads that move through an object, forwards or backwards. Guarded by its {@link
 * Scans}.
 */
final class Scan {

  /*
   * A search reads the header of a page, then some of its columns, which follow the header, and
   * then the previous page. Several threads do this for adjacent pages. Individual reads are
   * therefore unordered and leave gaps. Only the front moves steadily: the end of the covered range
   * that is farther from the first read. A read near the front belongs to the scan.
   *
   * The read-ahead window beyond the front grows with the square of the number of blocks touched. A
   * few reads that are close by chance, or the reads of one page, get the smallest window; a real
   * scan reaches the largest after a few round trips. The window is also bounded by the distance
   * covered so far, so that a search that ends early, or many reads in one index, waste little.
   *
   * A search over small objects would spend most of its time on those round trips. A long scan
   * therefore has one successor in another object, which immediately requests as much as the scan
   * has covered.
   */

  /** Enough for 1.6 GB/s at 20 ms per request. */
  static final int WINDOW_BYTES_MAX = 32 << 20;

  /** About the rest of a page. */
  private static final int WINDOW_BYTES_MIN = 256 << 10;

  /** Reading a longer gap would take more time than the requests that it saves. */
  private static final int GAP_BYTES_MAX = 2 << 20;

  private static final int WINDOW_BYTES_PER_SQUARED_BLOCK = 32 << 10;
  private static final int WINDOW_PER_DISTANCE = 8;
  private static final int TOUCHED_BLOCKS_MAX = 32;

  /** More than the blocks of a page, or of a lookup in an index. */
  private static final int LONG_SCAN_BLOCKS = 16;

  private final Range first;
  private final Set<Long> touchedBlocks = new HashSet<>();
  private long low;
  private long high;
  private boolean hasSuccessor;

  /** All ranges passed to a scan must consist of whole blocks. */
  Scan(Range first) {
    this.first = first;
    this.low = first.start();
    this.high = first.end();
    touch(first);
  }

  boolean isNear(Range read) {
    // The more threads read, the farther apart their pages are.
    long reach = Math.max(GAP_BYTES_MAX, windowBytes() / 4);
    // The direction of a short scan is unreliable, so both of its ends count.
    boolean isShort = high - low <= 4 * reach;
    long from = isShort || isBackwards() ? low : high;
    long to = isShort || !isBackwards() ? high : low;
    return read.start() <= to + reach && read.end() >= from - reach;
  }

  /** Records a read, and returns the requests that should follow, the most urgent first. */
  List<Range> advance(Range read, long windowBytesMax) {
    touch(read);
    Range before = new Range(low, high);
    low = Math.min(low, read.start());
    high = Math.max(high, read.end());
    long window = Math.min(windowBytes(), windowBytesMax);
    if (isBackwards() && low < before.start()) {
      return below(low, Math.min(before.start(), read.end() + window), window);
    } else if (!isBackwards() && high > before.end()) {
      return above(high, window);
    }
    return List.of();
  }

  boolean awaitsSuccessor() {
    return !hasSuccessor && touchedBlocks.size() >= LONG_SCAN_BLOCKS;
  }

  /** Hands over to a new scan of the same search, given its first read. Returns the read-ahead. */
  List<Range> handOver(Range read, long windowBytesMax) {
    hasSuccessor = true;
    long window = Math.min(high - low + REQUEST_BYTES_MAX / 2, windowBytesMax);
    return isBackwards()
        ? below(read.start(), read.end() + Math.min(window, REQUEST_BYTES_MAX / 2), window)
        : above(read.end(), window);
  }

  /**
   * The requests below the front, including the rest of the page, which ends before {@code end}.
   */
  private static List<Range> below(long front, long end, long window) {
    long step = stepOf(window);
    Range all = new Range(Range.ceil(front - window, step), Range.floor(end, BLOCK_BYTES));
    return split(all, step).reversed();
  }

  private static List<Range> above(long front, long window) {
    long step = stepOf(window);
    return split(new Range(front, Range.floor(front + window, step)), step);
  }

  /**
   * The request size. Requests are aligned to it, or a sliding window would request tiny ranges.
   */
  private static long stepOf(long window) {
    return Math.clamp(Long.highestOneBit(window / 2), BLOCK_BYTES, REQUEST_BYTES_MAX);
  }

  private boolean isBackwards() {
    return first.start() - low > high - first.end();
  }

  private long windowBytes() {
    long blocks = touchedBlocks.size();
    long distance = Math.max(first.start() - low, high - first.end());
    long windowBytes =
        Math.min(blocks * blocks * WINDOW_BYTES_PER_SQUARED_BLOCK, distance * WINDOW_PER_DISTANCE);
    return Math.clamp(windowBytes, WINDOW_BYTES_MIN, WINDOW_BYTES_MAX);
  }

  private void touch(Range read) {
    for (long at = read.start(); at < read.end(); at += BLOCK_BYTES) {
      if (touchedBlocks.size() < TOUCHED_BLOCKS_MAX) {
        touchedBlocks.add(at);
      }
    }
  }

  private static List<Range> split(Range all, long step) {
    List<Range> requests = new ArrayList<>();
    for (long at = Range.floor(all.start(), step); at < all.end(); at += step) {
      requests.add(new Range(at, at + step).within(all));
    }
    return requests;
  }
}
