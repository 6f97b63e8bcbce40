package io.heliograph.wire;

import java.util.Arrays;
import java.util.Objects;

/**
 * The locations in one array of a repeated string or message field's occurrences, in the order
 * sent.
 *
 * <p>Mutable and reused by the view that owns it. Confined to one thread.
 */
public final class SliceList {
  /**
   * Further occurrences are ignored. An empty one takes two bytes in a request, and eight here. No
   * valid item has nearly as many, so validation still rejects the item.
   */
  public static final int SIZE_MAX = 1 << 20;

  /** A larger array of positions is not reused for the next message. */
  private static final int KEPT_POSITIONS_MAX = 1 << 16;

  private byte[] array = new byte[0];
  private int[] positions = new int[16];
  private int size;

  /** Resets this to an empty list of ranges of {@code array}. */
  @SuppressWarnings("ReferenceEquality") // Storing the same array again costs a write barrier.
  public void clear(byte[] array) {
    if (this.array != array) {
      this.array = array;
    }
    size = 0;
    if (positions.length > KEPT_POSITIONS_MAX) {
      positions = new int[16];
    }
  }

  /** Appends the content of the current length-delimited field of a cursor over the array. */
  public void add(WireCursor field) {
    int at = size * 2;
    if (at == positions.length) {
      if (size == SIZE_MAX) {
        return;
      }
      positions = Arrays.copyOf(positions, at * 2);
    }
    positions[at] = field.offset();
    positions[at + 1] = field.length();
    size++;
  }

  /** Number of occurrences. */
  public int size() {
    return size;
  }

  /** The array that holds all of them. */
  public byte[] array() {
    return array;
  }

  /** Index in the array of the first byte of the occurrence at {@code index}. */
  public int offset(int index) {
    return positions[Objects.checkIndex(index, size) * 2];
  }

  /** Bytes of the occurrence at {@code index}. */
  public int length(int index) {
    return positions[Objects.checkIndex(index, size) * 2 + 1];
  }
}
