package io.heliograph.metricstore.write;

import java.util.List;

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
}
