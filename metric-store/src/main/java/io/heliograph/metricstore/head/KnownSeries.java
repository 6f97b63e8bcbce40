package io.heliograph.metricstore.head;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.series.PointShape;
import java.util.Arrays;

/** A snapshot of a generation's series, which is read without the generation's lock. Immutable. */
public final class KnownSeries {

  private final IntColumn[] ordinals;
  private final int seriesCount;
  private final MetricVariants metrics;
  private final PartDictionary[] dictionaries;
  private final int[] partCounts = new int[PartKind.COUNT];

  /** Requires the read lock. */
  KnownSeries(SeriesTable table, MetricVariants metrics, PartDictionary[] dictionaries) {
    this.ordinals = table.snapshot();
    this.seriesCount = table.size();
    this.metrics = metrics;
    this.dictionaries = dictionaries;
    Arrays.setAll(partCounts, kind -> dictionaries[kind].size());
  }

  public int seriesCount() {
    return seriesCount;
  }

  public int partCount(PartKind kind) {
    return partCounts[kind.index()];
  }

  public byte[] part(PartKind kind, int ordinal) {
    return dictionaries[kind.index()].part(ordinal);
  }

  public PointShape shape(int series) {
    return metrics.shape(ordinal(PartKind.METRIC, series));
  }

  public int ordinal(PartKind kind, int series) {
    return ordinals[kind.index()].at(series);
  }

  /** The parts of a series: ordinals by kind. */
  public int[] ordinals(int series) {
    int[] parts = new int[PartKind.COUNT];
    for (int kind = 0; kind < parts.length; kind++) {
      parts[kind] = ordinals[kind].at(series);
    }
    return parts;
  }
}
