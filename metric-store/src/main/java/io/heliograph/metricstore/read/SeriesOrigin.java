package io.heliograph.metricstore.read;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.SeriesParts;

/** The parts of a series other than its attributes, as their numbers in an index. */
record SeriesOrigin(int metric, int resource, int scope) {

  /** Matches no series. */
  static final SeriesOrigin NONE = new SeriesOrigin(-1, -1, -1);

  private static final byte[] NO_ATTRIBUTES = new byte[0];

  static SeriesOrigin of(SeriesIndex index, int series) {
    return new SeriesOrigin(
        index.ordinal(PartKind.METRIC, series),
        index.ordinal(PartKind.RESOURCE, series),
        index.ordinal(PartKind.SCOPE, series));
  }

  SeriesParts parts(SeriesIndex index) {
    return new SeriesParts(
        index.part(PartKind.METRIC, metric),
        index.part(PartKind.RESOURCE, resource),
        index.part(PartKind.SCOPE, scope),
        NO_ATTRIBUTES);
  }
}
