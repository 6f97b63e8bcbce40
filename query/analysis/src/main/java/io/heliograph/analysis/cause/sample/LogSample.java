package io.heliograph.analysis.cause.sample;

import io.heliograph.storage.search.TimeRange;
import java.util.List;

/**
 * A sample of the log records of a time range.
 *
 * @param errors records of severity error or fatal. They are rare, so their slices are longer
 */
public record LogSample(Sliced all, Sliced errors) {

  /**
   * All records of a kind in some slices.
   *
   * @param records sorted by time
   */
  public record Sliced(Slices slices, List<SampledRecord> records) {}

  public static LogSample empty(TimeRange range) {
    Sliced none = new Sliced(Slices.whole(range), List.of());
    return new LogSample(none, none);
  }
}
