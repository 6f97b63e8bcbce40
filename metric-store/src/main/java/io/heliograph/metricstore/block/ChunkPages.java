package io.heliograph.metricstore.block;

import io.heliograph.storage.encoding.ByteInput;
import java.util.function.IntConsumer;

/**
 * The two pages of chunks that were read last: series are read in nearly the order of the pages, so
 * the next one may be one page back. Their arrays are reused, since pages would otherwise be most
 * of a query's garbage. Confined to one thread.
 */
final class ChunkPages {

  private static final class Page {
    long offset = -1;
    byte[] bytes = new byte[0];
    int length;

    /** Pages differ a little in size, so an array gets some room to spare. */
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

  /** The bytes of a page from a position on. They are valid until the next call. */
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
