package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import java.util.function.IntConsumer;

/**
 * Caches the two most recently read chunk pages. Series are read almost in page order, so the next
 * one may be one page back. The arrays are reused, because pages would otherwise be most of a
 * query's garbage. Confined to one thread.
 */
final class ChunkPages {

  private static final class Page {
    long offset = -1;
    byte[] bytes = new byte[0];
    int length;

    /** Allocates spare capacity, because page sizes vary slightly. */
    byte[] reserve(int capacity) {
      if (bytes.length < capacity) {
        bytes = new byte[capacity + capacity / 8];
      }
      return bytes;
    }
  }

  private final BlockReader block;
  private final IntConsumer onRead;
  private Page last = new Page();
  private Page previous = new Page();

  /**
   * @param onRead receives the length of each page that is read from the block
   */
  ChunkPages(BlockReader block, IntConsumer onRead) {
    this.block = block;
    this.onRead = onRead;
  }

  /** The bytes of a page, starting at a position. Valid until the next call. */
  ByteInput from(long pageOffset, int position) {
    if (last.offset != pageOffset) {
      Page other = previous;
      previous = last;
      last = other;
      if (other.offset != pageOffset) {
        read(pageOffset, other);
      }
    }
    return new ByteInput(last.bytes, position, last.length - position);
  }

  private void read(long offset, Page into) {
    // The array is overwritten even if the page turns out to be corrupt.
    into.offset = -1;
    into.length = block.frame(offset, into::reserve).limit();
    into.offset = offset;
    onRead.accept(into.length);
  }
}
