package io.heliograph.metricstore.paged;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.metricstore.codec.VectorDecoder;

/** A page of a {@link NumberTable}: a vector per column, or no bytes if all are zero. Immutable. */
public final class NumberPage implements PageCache.Page {

  static final int SHIFT = 10;

  /** The entries of each page but the last. */
  public static final int ENTRIES = 1 << SHIFT;

  private static final int OBJECT_BYTES = 64;
  private static final int[] ZERO_INTS = new int[ENTRIES];
  private static final long[] ZERO_LONGS = new long[ENTRIES];

  private final int[] ints;
  private final long[] longs;

  /** The distance between columns in the arrays; 0 if they all share the zeros. */
  private final int stride;

  NumberPage(ByteInput in, int count, int intColumns, int longColumns) {
    stride = in.remaining() == 0 ? 0 : count;
    ints = stride == 0 ? ZERO_INTS : new int[intColumns * count];
    longs = stride == 0 ? ZERO_LONGS : new long[longColumns * count];
    if (stride > 0) {
      decode(in);
    }
  }

  private void decode(ByteInput in) {
    VectorDecoder decoder = new VectorDecoder();
    long[] column = longs.length > 0 ? longs : new long[stride];
    for (int from = 0; from < ints.length; from += stride) {
      decoder.decodeLongs(in, column, 0, stride);
      for (int i = 0; i < stride; i++) {
        ints[from + i] = (int) column[i];
      }
    }
    for (int from = 0; from < longs.length; from += stride) {
      decoder.decodeLongs(in, longs, from, stride);
    }
  }

  /** A value of an int column; {@code entry} is the number in the whole table. */
  public int intAt(int column, int entry) {
    return ints[column * stride + (entry & (ENTRIES - 1))];
  }

  /** A value of a long column. Those are numbered from 0 too. */
  public long longAt(int column, int entry) {
    return longs[column * stride + (entry & (ENTRIES - 1))];
  }

  @Override
  public long sizeBytes() {
    return OBJECT_BYTES
        + (stride == 0 ? 0 : (long) Integer.BYTES * ints.length + (long) Long.BYTES * longs.length);
  }
}
