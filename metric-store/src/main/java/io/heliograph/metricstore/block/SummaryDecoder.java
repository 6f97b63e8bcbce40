package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.metricstore.codec.VectorDecoder;
import io.heliograph.metricstore.series.PointSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** Decodes the output of {@link BlockSummaryWriter}. Confined to one thread. */
final class SummaryDecoder {

  private final VectorDecoder decoder = new VectorDecoder();

  /**
   * Decodes a chunk's summaries, oldest first; empty if it has none. If the values decrease
   * anywhere in the chunk, {@link PointSummary#fallen} is unknown and therefore NaN.
   *
   * @param chunk the chunk's index in the page
   * @param timeHours returns the hours of a time column
   */
  List<PointSummary> decode(ByteInput page, int chunk, IntFunction<TimeHours> timeHours) {
    for (int before = 0; before < chunk; before++) {
      page.skip(page.size());
    }
    return page.size() == 0 ? List.of() : summaries(page, timeHours.apply(page.size()));
  }

  private List<PointSummary> summaries(ByteInput in, TimeHours hours) {
    int form = in.u8();
    boolean isNonDecreasing = (form & BlockSummaryWriter.RISES) != 0;
    long start =
        (form & BlockSummaryWriter.HAS_START) == 0 ? 0 : hours.firstTimes()[0] + in.zigzag();
    double[] ends = doubles(in, 2 * hours.size());
    double[] sums = doubles(in, hours.size());
    double[] extremes = isNonDecreasing ? ends : doubles(in, 2 * hours.size());
    List<PointSummary> summaries = new ArrayList<>(hours.size());
    for (int hour = 0; hour < hours.size(); hour++) {
      summaries.add(
          new PointSummary(
              hours.counts()[hour],
              hours.firstTimes()[hour],
              hours.lastTimes()[hour],
              start,
              ends[2 * hour],
              ends[2 * hour + 1],
              extremes[2 * hour],
              extremes[2 * hour + 1],
              sums[hour],
              isNonDecreasing ? 0 : Double.NaN));
    }
    return summaries;
  }

  private double[] doubles(ByteInput in, int count) {
    long[] bits = new long[count];
    decoder.decodeDoubles(in, bits, 0, count);
    double[] values = new double[count];
    for (int i = 0; i < count; i++) {
      values[i] = Double.longBitsToDouble(bits[i]);
    }
    return values;
  }
}
