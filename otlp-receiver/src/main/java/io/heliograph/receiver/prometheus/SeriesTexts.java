package io.heliograph.receiver.prometheus;

import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;

/**
 * Finds labels and metadata, which the versions of remote write put in different places.
 *
 * <p>Confined to one thread.
 */
interface SeriesTexts {

  /** Takes note of a field of the request that is no series. All come before the first series. */
  void readShared(WireCursor field);

  /** Reads a series in one pass; false if {@link #readLabels} has to. */
  default boolean readUsual(Slice series, UsualSeries into) {
    return false;
  }

  /** Adds the labels of a series or an exemplar: both have them in the same field. */
  void readLabels(Slice owner, LabelSet into) throws DefectException;

  /** The sender's metadata for the metric that a series belongs to. */
  MetricMetadata metadata(Slice series, Slice metricName) throws DefectException;
}
