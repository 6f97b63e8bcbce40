package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import java.util.Arrays;
import java.util.function.IntConsumer;

/**
 * Caches recently read chunk pages. The arrays are reused, because pages would otherwise be most of
 * a query's garbage. Confined to one thread.
 *
 * <p>Series are read almost in page order, so two pages usually suffice. But an increment does not
 * sort the series of one metric and resource by their attributes, and those of kube-state-metrics
 * fill dozens of pages. The cache therefore doubles while it keeps reading the same pages again.
 */
final class ChunkPages {

  private static final int PAGES_MAX = 64;
  private static final int REPEATS_PER_PAGE_MAX = 8;

  private static final class Page {
    int number = -1;
    long offset;
    byte[] bytes = new byte[0];
    int length;
  }

  private final BlockReader block;
  private final BlockIndex index;
  private final IntConsumer onRead;

  /** The numbers of recently read pages, plus 1. Both arrays are indexed by a number's low bits. */
  private final int[] recent = new int[PAGES_MAX];

  private Page[] pages = {new Page(), new Page()};
  private Page current = pages[0];
  private int repeats;
  private long sizeBytes;

  /**
   * @param onRead receives the length of each page that is read from the block
   */
  ChunkPages(BlockReader block, BlockIndex index, IntConsumer onRead) {
    this.block = block;
    this.index = index;
    this.onRead = onRead;
  }

  /** Moves to the page of a row's chunk, and returns the page's offset. */
  long seek(int row) {
    int number = index.page(row);
    current = pages[number & (pages.length - 1)];
    if (current.number != number) {
      growIfRepeated(number);
      current = pages[number & (pages.length - 1)];
      read(number);
    }
    return current.offset;
  }

  /** The bytes from the chunk of the row that was sought. Valid until the next seek. */
  ByteInput chunk(int row) {
    int position = index.position(row);
    return new ByteInput(current.bytes, position, current.length - position);
  }

  long sizeBytes() {
    return sizeBytes;
  }

  private void growIfRepeated(int number) {
    int slot = number & (PAGES_MAX - 1);
    repeats = recent[slot] == number + 1 ? repeats + 1 : Math.max(0, repeats - 1);
    recent[slot] = number + 1;
    if (repeats > REPEATS_PER_PAGE_MAX * pages.length && pages.length < PAGES_MAX) {
      Page[] old = pages;
      pages = new Page[2 * old.length];
      Arrays.setAll(pages, i -> i < old.length ? old[i] : new Page());
      repeats = 0;
    }
  }

  private void read(int number) {
    // The array is overwritten even if the page turns out to be corrupt.
    current.number = -1;
    current.offset = index.pageOffset(number);
    current.length = block.frames().frame(current.offset, this::reserve).limit();
    current.number = number;
    onRead.accept(current.length);
  }

  /** Allocates spare capacity, because page sizes vary slightly. */
  private byte[] reserve(int capacity) {
    if (current.bytes.length < capacity) {
      sizeBytes -= current.bytes.length;
      current.bytes = new byte[capacity + capacity / 8];
      sizeBytes += current.bytes.length;
    }
    return current.bytes;
  }
}
