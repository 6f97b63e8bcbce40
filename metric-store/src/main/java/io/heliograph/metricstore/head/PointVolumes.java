package io.heliograph.metricstore.head;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides when a generation ends early because sealing it would need too much memory. A merge holds
 * all points of one series, and an index of all exemplars. It depends only on the log, and is
 * committed with the log position. Confined to the consumer thread.
 */
public final class PointVolumes {
  /*
   * A counter for each series would be too large to commit. So the decoded bytes of all points are
   * sampled, and the Misra-Gries algorithm keeps the series with the most samples. For example, a
   * generation has 5 GiB of points, which are 20,000 samples. A series' count then lacks at most 20
   * of its samples, or 5 MiB.
   */

  /** The decoded points of one series, such as 450,000 numbers or 12,000 wide histograms. */
  public static final long SERIES_BYTES_MAX = 16 << 20;

  private static final int SAMPLE_BYTES = 256 << 10;
  private static final int COUNTED_SERIES_MAX = 1024;

  private final Map<Integer, Integer> samplesOfSeries = new TreeMap<>();
  private long bytes;
  private long nextSampleBytes = SAMPLE_BYTES;
  private long exemplars;
  private boolean hasLargeSeries;

  void add(int series, long decodedBytes, int exemplarCount) {
    exemplars += exemplarCount;
    bytes += decodedBytes;
    while (bytes >= nextSampleBytes) {
      // Exporters repeat their order, so equal distances could always hit the same series.
      int jitter =
          Math.floorMod(Long.hashCode(nextSampleBytes * 0x9E3779B97F4A7C15L), SAMPLE_BYTES);
      nextSampleBytes += SAMPLE_BYTES / 2 + jitter;
      sample(series);
    }
  }

  private void sample(int series) {
    hasLargeSeries |=
        samplesOfSeries.merge(series, 1, Integer::sum) >= SERIES_BYTES_MAX / SAMPLE_BYTES;
    if (samplesOfSeries.size() > COUNTED_SERIES_MAX) {
      samplesOfSeries.replaceAll((_, samples) -> samples - 1);
      samplesOfSeries.values().removeIf(samples -> samples == 0);
    }
  }

  /** If so, the generation must end after the current frame. */
  public boolean isFull(long exemplarsMax) {
    return hasLargeSeries || exemplars >= exemplarsMax;
  }

  public void encode(ByteOutput out) {
    out.varint(bytes);
    out.varint(nextSampleBytes);
    out.varint(exemplars);
    out.varint(samplesOfSeries.size());
    samplesOfSeries.forEach((series, samples) -> {
      out.varint(series);
      out.varint(samples);
    });
  }

  public static PointVolumes decode(ByteInput in) {
    PointVolumes volumes = new PointVolumes();
    volumes.bytes = in.varint();
    volumes.nextSampleBytes = in.varint();
    volumes.exemplars = in.varint();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      volumes.samplesOfSeries.put(in.size(), in.size());
    }
    return volumes;
  }
}
