package io.heliograph.metricstore;

import io.heliograph.base.warning.Warning;
import java.util.List;

/**
 * The totals of a {@link SeriesUsage}, without the number of series. Immutable.
 *
 * @param warnings why the result is incomplete; empty if it is complete
 */
public record SeriesVolume(long points, long sizeBytes, List<Warning> warnings) {

  public SeriesVolume {
    warnings = List.copyOf(warnings);
  }
}
