package io.heliograph.metricstore.read;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;

/** The parts of a series other than its attributes, as their numbers in an index. */
record SeriesOrigin(int metric, int resource, int scope) {

  static SeriesOrigin of(SeriesIndex index, int series) {
    return new SeriesOrigin(
        index.ordinal(PartKind.METRIC, series),
        index.ordinal(PartKind.RESOURCE, series),
        index.ordinal(PartKind.SCOPE, series));
  }
}
