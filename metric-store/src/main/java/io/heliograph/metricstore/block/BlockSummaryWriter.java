package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.codec.Effort;
import io.heliograph.metricstore.codec.VectorEncoder;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.PointSummary;
import io.heliograph.metricstore.series.SeriesPoints;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Writes hourly summaries of each chunk, so that long-range queries need not decode the points.
 * Each page of chunks has one page of summaries. Confined to one thread.
 */
final class BlockSummaryWriter {

  /*
   * For each chunk of the page: a varint length, 0 if it has no summaries; then
   *
   *   varint: the time column that defines the hours
   *   byte: bit 0 = the values never decrease; bit 1 = a start time follows, as a signed offset
   *         from the first timestamp
   *   vectors of doubles: the first and last value of each hour, interleaved; the sums; unless
   *         bit 0 is set, the minimum and maximum of each hour, interleaved
   */

  static final int RISES = 1;
  static final int HAS_START = 2;

  private final VectorEncoder encoder = new VectorEncoder(Effort.FULL);
  private final ByteOutput page = new ByteOutput(1 << 12);
  private final ByteOutput chunk = new ByteOutput(1 << 10);
  private boolean hasAny;

  /**
   * Adds the next chunk of the page.
   *
   * @param column the shared time column that equals the chunk's timestamps
   */
  void add(SeriesPoints points, int column, Optional<TimeHours> hours) {
    chunk.clear();
    if (hours.isPresent() && points.shape() == PointShape.NUMBER) {
      List<PointSummary> summaries = PointSummary.byHour(points);
      if (coversAllPoints(summaries, hours.get())) {
        chunk.varint(column);
        encode(summaries);
        hasAny = true;
      }
    }
    page.byteString(chunk);
  }

  /** Whether each hour has one summary of all its points, with one start time and a finite sum. */
  private static boolean coversAllPoints(List<PointSummary> summaries, TimeHours hours) {
    if (summaries.size() != hours.size()) {
      return false;
    }
    for (int hour = 0; hour < hours.size(); hour++) {
      PointSummary summary = summaries.get(hour);
      if (summary.count() != hours.counts()[hour]
          || summary.startUnixNanos() != summaries.getFirst().startUnixNanos()
          || !Double.isFinite(summary.sum())) {
        return false;
      }
    }
    return true;
  }

  private void encode(List<PointSummary> summaries) {
    int size = summaries.size();
    boolean isNonDecreasing = true;
    long[] ends = new long[2 * size];
    long[] extremes = new long[2 * size];
    long[] sums = new long[size];
    for (int hour = 0; hour < size; hour++) {
      PointSummary summary = summaries.get(hour);
      isNonDecreasing &=
          summary.fallen() == 0
              && summary.first() == summary.min()
              && (hour == 0 || summary.first() >= summaries.get(hour - 1).last());
      ends[2 * hour] = Double.doubleToRawLongBits(summary.first());
      ends[2 * hour + 1] = Double.doubleToRawLongBits(summary.last());
      extremes[2 * hour] = Double.doubleToRawLongBits(summary.min());
      extremes[2 * hour + 1] = Double.doubleToRawLongBits(summary.max());
      sums[hour] = Double.doubleToRawLongBits(summary.sum());
    }
    long start = summaries.getFirst().startUnixNanos();
    chunk.u8((isNonDecreasing ? RISES : 0) | (start == 0 ? 0 : HAS_START));
    if (start != 0) {
      chunk.zigzag(start - summaries.getFirst().firstTimeUnixNanos());
    }
    encoder.encodeDoubles(ends, 0, 2 * size, chunk);
    encoder.encodeDoubles(sums, 0, size, chunk);
    if (!isNonDecreasing) {
      encoder.encodeDoubles(extremes, 0, 2 * size, chunk);
    }
  }

  /** Ends the page; returns its offset, 0 if no chunk has summaries. */
  long flush(FrameWriter file) throws IOException {
    long offset = hasAny ? file.putFrame(page.array(), page.length()) : 0;
    page.clear();
    hasAny = false;
    return offset;
  }
}
