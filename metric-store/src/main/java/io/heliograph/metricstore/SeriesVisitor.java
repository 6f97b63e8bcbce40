package io.heliograph.metricstore;

import io.heliograph.metricstore.series.Series;
import io.heliograph.metricstore.series.SeriesPoints;

/** Receives the series of a result one at a time, on the query thread. */
@FunctionalInterface
public interface SeriesVisitor {

  /**
   * Receives one series with at least one point, in time order.
   *
   * @param points the points, which remain valid after the call
   * @return whether to continue
   */
  boolean series(Series series, SeriesPoints points);
}
