package io.heliograph.query.call;

import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.storage.budget.SearchStatistics;
import io.heliograph.tracestore.read.ReadOutcome;
import java.util.List;

/** The parts that answers have in common. */
public final class Answers {

  /** Memory of a value of a series with its time, while the message is made. */
  public static final long VALUE_BYTES = 32;

  private Answers() {}

  /** The cost of an answer, which is complete if there are no warnings. */
  public static QueryStatistics statistics(List<String> warnings, SearchStatistics statistics) {
    return QueryStatistics.newBuilder()
        .setComplete(warnings.isEmpty())
        .addAllWarnings(warnings)
        .setPartitions(statistics.partitions())
        .setPagesCandidate(statistics.pagesCandidate())
        .setPagesDecoded(statistics.pagesDecoded())
        .setBytesDecoded(statistics.bytesDecoded())
        .setElapsedNanos(statistics.nanos())
        .build();
  }

  /** The same for a read of the trace store. */
  public static QueryStatistics statistics(ReadOutcome outcome) {
    return statistics(outcome.warnings(), outcome.statistics());
  }

  /** The API's range as the stores': 0 is no bound. */
  public static io.heliograph.storage.search.TimeRange range(
      io.heliograph.api.v1.TimeRange range, String path) {
    long start = range.getStartUnixNano();
    long end = range.getEndUnixNano() == 0 ? Long.MAX_VALUE : range.getEndUnixNano();
    if (start < 0 || end < 0) {
      throw ApiErrors.invalid(path, "after the year 2262 (expected: unix nanoseconds)");
    }
    if (start > end) {
      throw ApiErrors.invalid(path, "the start is after the end (expected: start <= end)");
    }
    return new io.heliograph.storage.search.TimeRange(start == 0 ? Long.MIN_VALUE : start, end);
  }

  /** The same of a range that needs both bounds and some time between them. */
  public static io.heliograph.storage.search.TimeRange boundedRange(
      io.heliograph.api.v1.TimeRange range, String path) {
    if (range.getStartUnixNano() == 0
        || range.getEndUnixNano() == 0
        || range.getStartUnixNano() == range.getEndUnixNano()) {
      throw ApiErrors.invalid(path, "open or empty (expected: a start and a later end)");
    }
    return range(range, path);
  }
}
