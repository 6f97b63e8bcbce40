package io.heliograph.metricstore.compaction;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.IntFunction;

/**
 * Sorts the ordinals of parts by the parts' bytes.
 *
 * <p>A comparison sort of five million parts reads each about 22 times, with cache misses, and
 * needs an object for each. This radix sort skips the bytes that all parts of a range share, packs
 * the next three with the ordinal into a long, and sorts those. Equal digits form the next ranges.
 */
final class PartSorter {

  private static final int DIGIT_BYTES = 3;

  /** A byte plus 1, or 0 beyond the end of the part. */
  private static final int BITS_PER_BYTE = 9;

  /** Entries whose parts are equal in their first {@code depth} bytes. */
  private record Range(int from, int to, int depth) {}

  private final IntFunction<byte[]> parts;

  /** The current digit in the high half, and the ordinal in the low half. */
  private final long[] entries;

  private final Deque<Range> unsorted = new ArrayDeque<>();

  private PartSorter(int[] ordinals, IntFunction<byte[]> parts) {
    this.parts = parts;
    entries = Arrays.stream(ordinals).asLongStream().toArray();
  }

  static void sort(int[] ordinals, IntFunction<byte[]> parts) {
    PartSorter sorter = new PartSorter(ordinals, parts);
    sorter.push(0, ordinals.length, 0);
    while (!sorter.unsorted.isEmpty()) {
      sorter.split(sorter.unsorted.pop());
    }
    Arrays.setAll(ordinals, i -> (int) sorter.entries[i]);
  }

  private void push(int from, int to, int depth) {
    if (to - from > 1) {
      unsorted.push(new Range(from, to, depth));
    }
  }

  private void split(Range range) {
    int depth = sharedLength(range);
    for (int i = range.from; i < range.to; i++) {
      entries[i] = (digit(part(i), depth) << Integer.SIZE) | (int) entries[i];
    }
    Arrays.sort(entries, range.from, range.to);
    int start = range.from;
    for (int end = start + 1; end <= range.to; end++) {
      long digit = entries[start] >>> Integer.SIZE;
      if (end == range.to || entries[end] >>> Integer.SIZE != digit) {
        boolean haveEnded = digit % (1 << BITS_PER_BYTE) == 0;
        if (!haveEnded) {
          push(start, end, depth + DIGIT_BYTES);
        }
        start = end;
      }
    }
  }

  private int sharedLength(Range range) {
    byte[] first = part(range.from);
    int shared = first.length;
    for (int i = range.from + 1; i < range.to && shared > range.depth; i++) {
      byte[] part = part(i);
      int mismatch = Arrays.mismatch(first, range.depth, shared, part, range.depth, part.length);
      shared = mismatch < 0 ? shared : range.depth + mismatch;
    }
    return shared;
  }

  private byte[] part(int entry) {
    return parts.apply((int) entries[entry]);
  }

  private static long digit(byte[] part, int depth) {
    long digit = 0;
    for (int at = depth; at < depth + DIGIT_BYTES; at++) {
      digit = (digit << BITS_PER_BYTE) | (at < part.length ? Byte.toUnsignedInt(part[at]) + 1 : 0);
    }
    return digit;
  }
}
