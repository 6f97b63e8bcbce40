package io.heliograph.logindex.result;

import io.heliograph.storage.budget.SearchBudget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Matching records by resource.
 *
 * @param streams the streams, sorted by descending number of records
 * @param statistics completeness and cost
 */
public record LogStreams(List<LogStream> streams, ResultStatistics statistics) {
  public LogStreams {
    streams = List.copyOf(streams);
  }

  /** The streams of several indexes. */
  public static LogStreams merge(List<LogStreams> parts, SearchBudget budget) {
    Map<SharedMessage, LogStream> totals = new HashMap<>();
    for (LogStreams part : parts) {
      part.streams.forEach(stream -> totals.merge(stream.resource(), stream, LogStream::plus));
    }
    return new LogStreams(
        totals.values().stream().sorted(LogStream.ORDER).toList(),
        ResultStatistics.merge(parts.stream().map(LogStreams::statistics), budget.statistics()));
  }
}
