package io.heliograph.analysis.change;

import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.storage.search.TimeRange;

/**
 * A time range and the baseline that it is compared with. Immutable.
 *
 * @param range has both bounds, as does the baseline
 */
public record ComparedRanges(TimeRange range, TimeRange baseline) {

  /** The default baseline is the range of equal length immediately before. */
  static ComparedRanges of(GetChangesRequest request) {
    TimeRange range = ApiConversions.boundedRange(request.getRange(), "range");
    if (request.hasBaseline()) {
      return new ComparedRanges(
          range, ApiConversions.boundedRange(request.getBaseline(), "baseline"));
    }
    long start = range.startUnixNanos();
    long length = range.endUnixNanos() - start;
    return new ComparedRanges(range, new TimeRange(Math.max(0, start - length), start));
  }

  public static io.heliograph.api.v1.TimeRange message(TimeRange range) {
    return TimeRanges.of(range.startUnixNanos(), range.endUnixNanos());
  }

  /** The baseline's length divided by the range's length. */
  double baselineLengths() {
    return (double) lengthNanos(baseline) / lengthNanos(range);
  }

  static long lengthNanos(TimeRange range) {
    return range.endUnixNanos() - range.startUnixNanos();
  }
}
