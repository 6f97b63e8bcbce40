package io.heliograph.tracestore.red;

import io.heliograph.storage.page.BytesColumnBuilder;
import java.util.Arrays;

/**
 * Delta-encodes the duration buckets of spans as bytes. Buckets ascend within a group, and the
 * first delta is relative to 0. Most deltas are 0 or small and compress to one or two bits. A byte
 * of 255 means that the next byte is added to it. Confined to one thread.
 */
final class BucketList {

  /** The stored bucket number for spans with a zero or negative duration. */
  static final short ZERO = 0;

  private static final int SHIFT = 1 - DurationBuckets.MIN;
  private static final int MORE = 255;

  private byte[] gaps;
  private int size;

  BucketList(int spans) {
    gaps = new byte[spans + 16];
  }

  static short stored(int bucket) {
    return (short) (bucket + SHIFT);
  }

  static int bucket(int stored) {
    return stored - SHIFT;
  }

  /** Adds a group's stored bucket numbers, which must be sorted. */
  void add(short[] sorted, int from, int to) {
    int before = 0;
    for (int i = from; i < to; i++) {
      int gap = sorted[i] - before;
      before = sorted[i];
      while (gap >= MORE) {
        append(MORE);
        gap -= MORE;
      }
      append(gap);
    }
  }

  private void append(int gap) {
    if (size == gaps.length) {
      gaps = Arrays.copyOf(gaps, 2 * size);
    }
    gaps[size++] = (byte) gap;
  }

  void writeTo(BytesColumnBuilder column) {
    int ignored = column.add(gaps, 0, size);
  }

  /** Decodes a bucket list. */
  static final class Reader {
    private final byte[] gaps;
    private int at;

    Reader(byte[] gaps, int from) {
      this.gaps = gaps;
      this.at = from;
    }

    /** Returns the next delta. */
    int nextGap() {
      int gap = 0;
      int part;
      do {
        part = gaps[at++] & 0xFF;
        gap += part;
      } while (part == MORE);
      return gap;
    }
  }
}
