package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.codec.VectorColumns;
import io.heliograph.metricstore.codec.VectorDecoder;
import io.heliograph.metricstore.codec.VectorEncoder;
import io.heliograph.metricstore.series.PointSummary;
import java.util.Arrays;
import java.util.Optional;

/**
 * A time column grouped by {@link PointSummary#hourOf}: the count, first timestamp and last
 * timestamp of each hour. The arrays are shared and must not be modified.
 */
// Never compared.
@SuppressWarnings("ArrayRecordComponent")
record TimeHours(int[] counts, long[] firstTimes, long[] lastTimes) {

  /** With fewer points per hour, summaries would be too large relative to the points. */
  private static final int POINTS_PER_HOUR_MIN = 100;

  /** Two numbers per hour must fit into one vector. */
  private static final int MAX_HOURS = VectorEncoder.LENGTH / 2;

  /**
   * Groups a column by hour; empty if it is too sparse or too long for summaries.
   *
   * @param times sorted; only the first {@code count} are used
   */
  static Optional<TimeHours> of(long[] times, int count) {
    long hours = PointSummary.hourOf(times[count - 1]) - PointSummary.hourOf(times[0]) + 1;
    if (hours > MAX_HOURS || count < hours * POINTS_PER_HOUR_MIN) {
      return Optional.empty();
    }
    int[] counts = new int[(int) hours];
    long[] firstTimes = new long[(int) hours];
    long[] lastTimes = new long[(int) hours];
    int last = -1;
    for (int i = 0; i < count; i++) {
      if (i == 0 || PointSummary.hourOf(times[i]) != PointSummary.hourOf(times[i - 1])) {
        firstTimes[++last] = times[i];
      }
      counts[last]++;
      lastTimes[last] = times[i];
    }
    int found = last + 1;
    return Optional.of(
        new TimeHours(
            Arrays.copyOf(counts, found),
            Arrays.copyOf(firstTimes, found),
            Arrays.copyOf(lastTimes, found)));
  }

  int size() {
    return counts.length;
  }

  void encode(VectorEncoder encoder, ByteOutput out) {
    out.varint(size());
    long[] column = new long[size()];
    Arrays.setAll(column, hour -> counts[hour]);
    encoder.encodeLongs(column, 0, size(), out);
    encoder.encodeTimes(firstTimes, 0, size(), out);
    encoder.encodeTimes(lastTimes, 0, size(), out);
  }

  static TimeHours decode(VectorDecoder decoder, ByteInput in) {
    int size = in.size();
    return new TimeHours(
        VectorColumns.decodeInts(decoder, in, size),
        VectorColumns.decode(decoder, in, size),
        VectorColumns.decode(decoder, in, size));
  }
}
