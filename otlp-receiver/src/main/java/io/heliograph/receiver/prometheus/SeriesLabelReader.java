package io.heliograph.receiver.prometheus;

import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;

/**
 * Finds labels and metadata, which the versions of remote write store in different places.
 *
 * <p>Confined to one thread.
 */
interface SeriesLabelReader {

  /**
   * Reads a request field that is not a series. All such fields are read before the first series.
   */
  void readShared(WireCursor field);

  /** Reads a series on the one-pass fast path; returns false if {@link #readLabels} is needed. */
  default boolean readFastPath(Slice series, FastPathSeries into) throws DefectException {
    return false;
  }

  /** Adds the labels of a series or an exemplar: both have them in the same field. */
  void readLabels(Slice owner, LabelSet into) throws DefectException;

  /** The client's metadata for the metric that a series belongs to. */
  MetricMetadata metadata(Slice series, Slice metricName) throws DefectException;
}
