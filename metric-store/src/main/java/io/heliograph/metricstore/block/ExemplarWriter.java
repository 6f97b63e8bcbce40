package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.codec.ColumnWriter;
import io.heliograph.metricstore.codec.Effort;
import io.heliograph.metricstore.codec.VectorColumns;
import io.heliograph.metricstore.codec.VectorEncoder;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.wire.Longs;
import io.heliograph.wire.metric.ExemplarView;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Writes a block's exemplars: their bytes in compressed pages, sorted by series and time, and an
 * index with one row per exemplar and an order by trace ID. Confined to one thread.
 */
final class ExemplarWriter {

  /** The number of 32-bit digits in a trace ID. */
  private static final int TRACE_DIGITS = 4;

  private final VectorEncoder encoder = new VectorEncoder(Effort.FULL);
  private final ColumnWriter rows = new ColumnWriter(encoder);
  private final ColumnWriter pointTimes = new ColumnWriter(encoder);
  private final ColumnWriter times = new ColumnWriter(encoder);
  private final ColumnWriter pages = new ColumnWriter(encoder);
  private final ColumnWriter offsets = new ColumnWriter(encoder);

  // Not encoded incrementally, because they are needed for the final sort.
  private final Longs traceHighs = new Longs();
  private final Longs traceLows = new Longs();

  private final Longs pageOffsets = new Longs();
  private final ByteOutput page = new ByteOutput(BlockLayout.PAGE_TARGET_BYTES + 1024);
  private final ExemplarView view = new ExemplarView();

  int count() {
    return traceHighs.size();
  }

  void add(int row, SeriesPoints points, FrameWriter file, int level) throws IOException {
    for (int i = 0; i < points.size(); i++) {
      ByteInput encoded = new ByteInput(points.exemplars(i));
      while (encoded.remaining() > 0) {
        int length = encoded.size();
        add(row, points.timeUnixNanos(i), encoded, length);
        encoded.skip(length);
        if (page.length() >= BlockLayout.PAGE_TARGET_BYTES) {
          flush(file, level);
        }
      }
    }
  }

  private void add(int row, long pointTime, ByteInput encoded, int length) {
    view.wrap(encoded.array(), encoded.position(), length);
    rows.add(row);
    pointTimes.add(pointTime);
    times.add(view.timeUnixNanos());
    pages.add(pageOffsets.size());
    offsets.add(page.length());
    traceHighs.add(view.hasTraceId() ? view.traceIdHigh() : 0);
    traceLows.add(view.hasTraceId() ? view.traceIdLow() : 0);
    page.byteString(encoded.array(), encoded.position(), length);
  }

  void flush(FrameWriter file, int level) throws IOException {
    if (page.length() > 0) {
      pageOffsets.add(file.putCompressed(page, level));
      page.clear();
    }
  }

  /** Encodes the section: pages, rows, and the rows that have a trace ID, sorted by that ID. */
  void encode(ByteOutput out) {
    out.varint(pageOffsets.size());
    VectorColumns.encode(encoder, pageOffsets.array(), pageOffsets.size(), out);
    out.varint(count());
    for (ColumnWriter column : List.of(rows, pointTimes, times, pages, offsets)) {
      column.finish(out);
    }
    VectorColumns.encode(encoder, traceHighs.array(), count(), out);
    VectorColumns.encode(encoder, traceLows.array(), count(), out);
    long[] byTrace = byTrace();
    out.varint(byTrace.length);
    VectorColumns.encode(encoder, byTrace, byTrace.length, out);
  }

  private long[] byTrace() {
    long[] order =
        IntStream.range(0, count())
            .filter(i -> (traceHighs.at(i) | traceLows.at(i)) != 0)
            .asLongStream()
            .toArray();
    sortByTrace(order, 0, order.length, 0);
    return order;
  }

  /**
   * Sorts exemplars whose trace IDs share the first {@code digits} 32-bit digits. The next digit is
   * packed into the high half of each entry, so that primitives are sorted instead of objects.
   */
  private void sortByTrace(long[] order, int from, int to, int digits) {
    for (int i = from; i < to; i++) {
      // Unsigned order.
      order[i] |= (long) (digit((int) order[i], digits) ^ Integer.MIN_VALUE) << 32;
    }
    Arrays.sort(order, from, to);
    int start = from;
    while (start < to) {
      long digit = order[start] >> 32;
      int end = start;
      while (end < to && order[end] >> 32 == digit) {
        order[end++] &= 0xFFFF_FFFFL;
      }
      if (end - start > 1 && digits + 1 < TRACE_DIGITS) {
        sortByTrace(order, start, end, digits + 1);
      }
      start = end;
    }
  }

  private int digit(int exemplar, int index) {
    long half = (index < 2 ? traceHighs : traceLows).at(exemplar);
    return (int) (index % 2 == 0 ? half >>> 32 : half);
  }
}
