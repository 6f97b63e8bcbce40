package io.heliograph.traceql.metrics;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * The key ranges of one function that a pass reads, as all workers of a shard share them. Cells are
 * numbered from 0, and so are the ranges of all cells together. Immutable.
 */
final class PassPlan {

  /** The slot count of a range whose values are collected instead of subdivided. */
  static final int COLLECTED = 0;

  static final int SLOTS_MAX = 1 << 16;

  /** The labels and steps of the cells, for {@link OverTimeCollector#ofPass}. */
  private final byte[] cells;

  /** By cell: its first range. The last element is the number of ranges. */
  private final int[] firstRanges;

  /** By range: its lowest key, and the first key above it. Ascending within a cell. */
  private final long[] bounds;

  private final int[] slotCounts;

  /**
   * Writes a plan.
   *
   * @param ranges by cell: disjoint ranges, ascending
   * @param slotCounts returns a power of two, or {@link #COLLECTED}
   */
  static void encode(
      ByteOutput cells,
      List<List<KeyRange>> ranges,
      ToIntFunction<KeyRange> slotCounts,
      ByteOutput out) {
    out.byteString(cells);
    out.varint(ranges.size());
    out.varint(ranges.stream().mapToLong(List::size).sum());
    for (List<KeyRange> ofCell : ranges) {
      out.varint(ofCell.size());
      for (KeyRange range : ofCell) {
        out.u64(range.low());
        out.varint(range.high() - range.low());
        out.varint(slotCounts.applyAsInt(range));
      }
    }
  }

  /** Reads the output of {@link #encode}. */
  PassPlan(ByteInput in, MemoryTracker memory) {
    cells = in.byteString();
    firstRanges = new int[in.count() + 1];
    slotCounts = new int[in.count()];
    bounds = new long[2 * slotCounts.length];
    memory.take(
        cells.length
            + (long) Integer.BYTES * (firstRanges.length + slotCounts.length)
            + (long) Long.BYTES * bounds.length);
    int range = 0;
    for (int cell = 0; cell < cellCount(); cell++) {
      int end = range + in.size("number of ranges", rangeCount() - range);
      for (; range < end; range++) {
        bounds[2 * range] = in.u64();
        bounds[2 * range + 1] = low(range) + in.varint() + 1;
        slotCounts[range] = in.size("number of slots", SLOTS_MAX);
      }
      firstRanges[cell + 1] = end;
    }
  }

  ByteInput cells() {
    return new ByteInput(cells);
  }

  int cellCount() {
    return firstRanges.length - 1;
  }

  int rangeCount() {
    return slotCounts.length;
  }

  /** The first range of a cell; for {@link #cellCount}, the number of ranges. */
  int firstRange(int cell) {
    return firstRanges[cell];
  }

  long low(int range) {
    return bounds[2 * range];
  }

  int slotCount(int range) {
    return slotCounts[range];
  }

  /** The slot of a key in a subdivided range. The slots have equal widths. */
  int slot(int range, long key) {
    long width = bounds[2 * range + 1] - 1 - low(range);
    int widthBits = Long.SIZE - Long.numberOfLeadingZeros(width);
    int shift = Math.max(0, widthBits - Integer.numberOfTrailingZeros(slotCounts[range]));
    return (int) ((key - low(range)) >>> shift);
  }

  /**
   * The position of a key among the ranges of a cell: {@code 2 * range + 1} inside a range, {@code
   * 2 * range} just below it, and {@code 2 * range + 2} just above it.
   */
  int position(int cell, long key) {
    int at = 2 * firstRanges[cell];
    // A binary search without branches on the key, since half of all values are below a median.
    for (int length = 2 * firstRanges[cell + 1] - at; length > 1; length -= length >>> 1) {
      int half = length >>> 1;
      at += half & ~belowMask(key, bounds[at + half - 1]);
    }
    return at + 1 + belowMask(key, bounds[at]);
  }

  /** -1 if the key is below the bound, otherwise 0. Also right if their difference overflows. */
  private static int belowMask(long key, long bound) {
    long difference = key - bound;
    return (int) ((difference ^ ((key ^ bound) & (difference ^ key))) >> (Long.SIZE - 1));
  }
}
