package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.metricstore.codec.VectorColumns;
import io.heliograph.metricstore.codec.VectorDecoder;
import io.heliograph.metricstore.codec.VectorEncoder;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.PointShape.ListKind;
import java.util.Arrays;

/** Decodes the output of {@link ListEncoder}. Confined to one thread. */
final class ListDecoder {

  /** No request can hold a longer list. Keeps a corrupt length from causing a huge allocation. */
  private static final int LENGTH_MAX = 1 << 26;

  private final VectorDecoder decoder;

  ListDecoder(VectorDecoder decoder) {
    this.decoder = decoder;
  }

  /** The list of each point. */
  long[][] decode(ByteInput in, PointShape shape, int list, long[] offsets, int count) {
    ListKind kind = shape.lists().get(list);
    if (kind == ListKind.BOUNDARIES) {
      return boundaries(in, count);
    }
    int form = in.u8();
    return switch (form) {
      case ListEncoder.COLUMNS -> matrix(in, shape, kind == ListKind.VALUES, offsets, count);
      case ListEncoder.DELTAS -> deltas(in, count);
      case ListEncoder.CHANGES -> changes(in, count);
      default ->
          throw new CorruptBytesException("unknown list encoding: " + form + " (expected: 0 to 2)");
    };
  }

  private static long[][] changes(ByteInput in, int count) {
    long[][] lists = new long[count][];
    long[] elements = new long[0];
    for (int i = 0; i < count; i++) {
      elements = Arrays.copyOf(elements, length(in.size()));
      int next = 0;
      while (next < elements.length) {
        next += in.size();
        if (next < elements.length) {
          for (int remaining = in.size(); remaining >= 0; remaining--) {
            elements[next++] += in.zigzag();
          }
        }
      }
      lists[i] = elements;
    }
    return lists;
  }

  private static int length(long length) {
    if (length < 0 || length > LENGTH_MAX) {
      throw new CorruptBytesException(
          "invalid list length: " + length + " (expected: <= " + LENGTH_MAX + ")");
    }
    return (int) length;
  }

  private static long[][] deltas(ByteInput in, int count) {
    long[][] lists = new long[count][];
    long[] before = new long[0];
    for (int i = 0; i < count; i++) {
      long[] elements = new long[in.count()];
      for (int k = 0; k < elements.length; k++) {
        elements[k] = in.zigzag() + (k < before.length ? before[k] : 0);
      }
      lists[i] = elements;
      before = elements;
    }
    return lists;
  }

  private long[][] boundaries(ByteInput in, int count) {
    long[][] distinct = new long[in.count()][];
    for (int i = 0; i < distinct.length; i++) {
      distinct[i] = new long[in.count()];
      for (int k = 0; k < distinct[i].length; k++) {
        distinct[i][k] = in.doubleBits();
      }
    }
    long[][] lists = new long[count][];
    if (distinct.length == 1) {
      Arrays.fill(lists, distinct[0]);
      return lists;
    }
    int[] listIndexes = VectorColumns.decodeInts(decoder, in, count);
    for (int i = 0; i < count; i++) {
      lists[i] = distinct[listIndexes[i]];
    }
    return lists;
  }

  private long[][] matrix(
      ByteInput in, PointShape shape, boolean isDouble, long[] offsets, int count) {
    long[] lengths = VectorColumns.decode(decoder, in, count);
    long[][] lists = new long[count][];
    for (int i = 0; i < count; i++) {
      lists[i] = new long[length(lengths[i])];
    }
    BucketAlignment alignment = BucketAlignment.of(shape, offsets, lengths);
    long[] column = new long[count];
    for (int c = 0; c < alignment.columnCount(); c++) {
      int filled = 0;
      for (int i = 0; i < count; i++) {
        filled += alignment.element(i, c) >= 0 ? 1 : 0;
      }
      decodeColumn(in, isDouble, column, filled);
      int next = 0;
      for (int i = 0; i < count; i++) {
        int element = alignment.element(i, c);
        if (element >= 0) {
          lists[i][element] = column[next++];
        }
      }
    }
    return lists;
  }

  private void decodeColumn(ByteInput in, boolean isDouble, long[] column, int count) {
    for (int from = 0; from < count; from += VectorEncoder.LENGTH) {
      int length = Math.min(VectorEncoder.LENGTH, count - from);
      if (isDouble) {
        decoder.decodeDoubles(in, column, from, length);
      } else {
        decoder.decodeLongs(in, column, from, length);
      }
    }
  }
}
