package io.heliograph.query.call;

import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.Estimate;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.budget.SearchStatistics;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.tracestore.read.ReadOutcome;
import java.util.List;

/** Conversions of the statistics and time ranges that many API methods share. */
public final class ApiConversions {

  /** Memory per sample, with its timestamp, while a response is built. */
  public static final long VALUE_BYTES = 32;

  private ApiConversions() {}

  /**
   * Builds query statistics. The result is complete if there are no warnings. If one reports a
   * limit, the result covers nothing, unless the caller knows better and sets {@link #covered}.
   */
  public static QueryStatistics statistics(List<Warning> warnings, SearchStatistics statistics) {
    QueryStatistics.Builder message = QueryStatistics.newBuilder();
    if (Truncation.of(warnings).isPresent()) {
      message.setCovered(covered(Long.MAX_VALUE, 0));
    }
    return ApiWarnings.add(message, warnings)
        .setComplete(warnings.isEmpty())
        .setPartitions(statistics.partitions())
        .setPagesCandidate(statistics.pagesCandidate())
        .setPagesDecoded(statistics.pagesDecoded())
        .setBytesDecoded(statistics.bytesDecoded())
        .setElapsedNanos(statistics.nanos())
        .build();
  }

  /**
   * The covered part of a range.
   *
   * @param fromUnixNanos if it is not before the end, the part is empty
   */
  public static io.heliograph.api.v1.TimeRange covered(long fromUnixNanos, long endUnixNanos) {
    // A bound of 0 would mean an open range.
    long end = Math.max(1, endUnixNanos);
    return TimeRanges.of(Math.clamp(fromUnixNanos, 1, end), end);
  }

  /** The part of a range that a scan read. An open end of the range is the greatest time. */
  public static io.heliograph.api.v1.TimeRange covered(
      Truncation read, io.heliograph.storage.search.TimeRange range) {
    return covered(
        Math.max(range.startUnixNanos(), read.coveredFromUnixNanos()), range.endUnixNanos());
  }

  /** Builds query statistics for a read of the trace store. */
  public static QueryStatistics statistics(ReadOutcome outcome) {
    return statistics(outcome.warnings(), outcome.statistics());
  }

  /** Converts an API time range to a storage range. A bound of 0 means unbounded. */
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

  /** Converts a time range that must have both bounds and must not be empty. */
  public static io.heliograph.storage.search.TimeRange boundedRange(
      io.heliograph.api.v1.TimeRange range, String path) {
    if (range.getStartUnixNano() == 0
        || range.getEndUnixNano() == 0
        || range.getStartUnixNano() == range.getEndUnixNano()) {
      throw ApiErrors.invalid(path, "unbounded or empty (expected: a start and a later end)");
    }
    return range(range, path);
  }

  /** Marks the result of an analysis that has read a sample. It cannot be refined. */
  public static QueryStatistics sampledIf(boolean isSampled, QueryStatistics statistics) {
    return isSampled
        ? statistics.toBuilder().setEstimate(Estimate.getDefaultInstance()).build()
        : statistics;
  }
}
