package io.heliograph.metricstore.write;

import java.util.List;
import java.util.stream.Stream;

/**
 * The outcome of a deletion.
 *
 * @param count number of series that had points in or near the range
 * @param unread the data that could not be searched, one sentence each; matching points may remain
 *     in quarantined files
 */
public record DeletedSeries(long count, List<String> unread) {

  public DeletedSeries {
    unread = List.copyOf(unread);
  }

  /** The outcome of two deletions together. */
  public DeletedSeries plus(DeletedSeries other) {
    return new DeletedSeries(
        count + other.count,
        Stream.concat(unread.stream(), other.unread.stream()).distinct().toList());
  }
}
