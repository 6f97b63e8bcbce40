package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.metricstore.codec.VectorColumns;
import io.heliograph.metricstore.codec.VectorDecoder;
import io.heliograph.metricstore.paged.PageCache;
import java.util.Arrays;
import java.util.BitSet;

/** The index of a block's exemplars, without their bytes. Immutable. */
public final class ExemplarIndex implements PageCache.Page {

  private static final long EXEMPLAR_BYTES = 48;

  private static final long[] NONE = new long[0];

  final long[] pageOffsets;
  final int[] pages;
  final int[] offsets;
  private final int[] rows;
  private final long[] pointTimes;
  private final long[] times;
  private final long[] traceHighs;
  private final long[] traceLows;
  private final int[] byTrace;

  /** The first columns of an index: the offsets of its pages, and the row of each exemplar. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Places(long[] pageOffsets, int[] rows) {
    static Places decode(VectorDecoder decoder, ByteInput in) {
      return new Places(
          VectorColumns.decode(decoder, in, in.size()),
          VectorColumns.decodeInts(decoder, in, in.size()));
    }
  }

  /**
   * @param withTraces whether to load trace IDs and exemplar timestamps, which account for half of
   *     the memory
   */
  ExemplarIndex(ByteInput in, boolean withTraces) {
    VectorDecoder decoder = new VectorDecoder();
    Places places = Places.decode(decoder, in);
    pageOffsets = places.pageOffsets;
    rows = places.rows;
    int count = rows.length;
    pointTimes = VectorColumns.decode(decoder, in, count);
    long[] ownTimes = VectorColumns.decode(decoder, in, count);
    pages = VectorColumns.decodeInts(decoder, in, count);
    offsets = VectorColumns.decodeInts(decoder, in, count);
    times = withTraces ? ownTimes : NONE;
    traceHighs = withTraces ? VectorColumns.decode(decoder, in, count) : NONE;
    traceLows = withTraces ? VectorColumns.decode(decoder, in, count) : NONE;
    byTrace = withTraces ? VectorColumns.decodeInts(decoder, in, in.size()) : new int[0];
  }

  @Override
  public long sizeBytes() {
    return EXEMPLAR_BYTES * count();
  }

  public int count() {
    return rows.length;
  }

  /** The row of the exemplar's series. */
  public int row(int exemplar) {
    return rows[exemplar];
  }

  /** The rows of series that have exemplars. */
  BitSet seriesRows() {
    BitSet withExemplars = new BitSet();
    for (int row : rows) {
      withExemplars.set(row);
    }
    return withExemplars;
  }

  public long pointTime(int exemplar) {
    return pointTimes[exemplar];
  }

  public long time(int exemplar) {
    return times[exemplar];
  }

  /** Finds a row's first exemplar with a point at or after the time, or the insertion point. */
  public int firstOf(int row, long pointUnixNanos) {
    int low = 0;
    int high = rows.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (rows[middle] < row || (rows[middle] == row && pointTimes[middle] < pointUnixNanos)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The exemplars of a trace. */
  public int[] ofTrace(long traceHigh, long traceLow) {
    int low = 0;
    int high = byTrace.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (compare(byTrace[middle], traceHigh, traceLow) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    int end = low;
    while (end < byTrace.length && compare(byTrace[end], traceHigh, traceLow) == 0) {
      end++;
    }
    return Arrays.copyOfRange(byTrace, low, end);
  }

  private int compare(int exemplar, long traceHigh, long traceLow) {
    int byHigh = Long.compareUnsigned(traceHighs[exemplar], traceHigh);
    return byHigh != 0 ? byHigh : Long.compareUnsigned(traceLows[exemplar], traceLow);
  }
}
