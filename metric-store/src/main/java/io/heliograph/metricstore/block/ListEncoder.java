package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.codec.Effort;
import io.heliograph.metricstore.codec.VectorColumns;
import io.heliograph.metricstore.codec.VectorEncoder;
import io.heliograph.metricstore.series.PointShape.ListKind;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Encodes one list of numbers per point. Boundaries become a dictionary of whole lists. Other lists
 * become a matrix with one column per bucket, so that a bucket's counts are adjacent. Confined to
 * one thread.
 */
final class ListEncoder {

  /*
   * Boundaries: varint number of distinct lists; per list, a varint length and the doubles. If
   * there are several lists, a column with each point's list index follows.
   *
   * Other lists start with a format byte:
   *
   *   0: a column of lengths, then the columns defined by BucketAlignment.
   *   1: (no longer written) all elements as signed deltas from the previous point's.
   *   2: per point, a varint length, then its elements relative to the previous point's (or 0) as
   *      alternating runs: a varint count of unchanged elements; a varint count of changed
   *      elements minus one, and their signed deltas. This is larger than format 0, but fast to
   *      encode for a few points whose counts rarely change.
   */

  static final int COLUMNS = 0;
  static final int DELTAS = 1;
  static final int CHANGES = 2;

  private final Effort effort;
  private final VectorEncoder encoder;
  private final VectorEncoder doubles;

  ListEncoder(Effort effort) {
    this.effort = effort;
    encoder = new VectorEncoder(effort);
    doubles = new VectorEncoder(effort);
  }

  void encode(SeriesPoints points, int list, ByteOutput out) {
    ListKind kind = points.shape().lists().get(list);
    if (kind == ListKind.BOUNDARIES) {
      putBoundaries(points, list, out);
    } else if (effort == Effort.FAST) {
      out.u8(CHANGES);
      putChanges(points, list, out);
    } else {
      out.u8(COLUMNS);
      putMatrix(points, list, kind == ListKind.VALUES, out);
    }
  }

  private void putBoundaries(SeriesPoints points, int list, ByteOutput out) {
    List<long[]> distinct = new ArrayList<>();
    long[] listIndexes = new long[points.size()];
    for (int i = 0; i < listIndexes.length; i++) {
      listIndexes[i] = indexOf(distinct, points.list(list, i));
    }
    out.varint(distinct.size());
    for (long[] boundaries : distinct) {
      out.varint(boundaries.length);
      for (long bits : boundaries) {
        out.doubleBits(bits);
      }
    }
    if (distinct.size() > 1) {
      VectorColumns.encode(encoder, listIndexes, listIndexes.length, out);
    }
  }

  private static int indexOf(List<long[]> distinct, long[] boundaries) {
    for (int i = distinct.size() - 1; i >= 0; i--) {
      if (Arrays.equals(distinct.get(i), boundaries)) {
        return i;
      }
    }
    distinct.add(boundaries);
    return distinct.size() - 1;
  }

  private static void putChanges(SeriesPoints points, int list, ByteOutput out) {
    long[] before = new long[0];
    for (int i = 0; i < points.size(); i++) {
      long[] elements = points.list(list, i);
      out.varint(elements.length);
      putChanges(
          elements,
          before.length == elements.length ? before : Arrays.copyOf(before, elements.length),
          out);
      before = elements;
    }
  }

  private static void putChanges(long[] elements, long[] before, ByteOutput out) {
    int end = 0;
    while (end < elements.length) {
      int start = end;
      while (start < elements.length && elements[start] == before[start]) {
        start++;
      }
      out.varint(start - end);
      end = start;
      while (end < elements.length && elements[end] != before[end]) {
        end++;
      }
      if (start < end) {
        out.varint(end - start - 1);
        for (int i = start; i < end; i++) {
          out.zigzag(elements[i] - before[i]);
        }
      }
    }
  }

  private void putMatrix(SeriesPoints points, int list, boolean isDouble, ByteOutput out) {
    int count = points.size();
    long[] lengths = new long[count];
    for (int i = 0; i < count; i++) {
      lengths[i] = points.list(list, i).length;
    }
    VectorColumns.encode(encoder, lengths, count, out);
    BucketAlignment alignment = BucketAlignment.of(points.shape(), points.offsets(list), lengths);
    long[] column = new long[count];
    for (int c = 0; c < alignment.columnCount(); c++) {
      int filled = 0;
      for (int i = 0; i < count; i++) {
        int element = alignment.element(i, c);
        if (element >= 0) {
          column[filled++] = points.list(list, i)[element];
        }
      }
      if (isDouble) {
        putDoubles(column, filled, out);
      } else {
        VectorColumns.encode(encoder, column, filled, out);
      }
    }
  }

  private void putDoubles(long[] column, int count, ByteOutput out) {
    for (int from = 0; from < count; from += VectorEncoder.LENGTH) {
      doubles.encodeDoubles(column, from, Math.min(VectorEncoder.LENGTH, count - from), out);
    }
  }
}
