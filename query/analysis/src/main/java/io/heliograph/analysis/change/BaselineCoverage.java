package io.heliograph.analysis.change;

import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.OperationSeries;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The services whose spans cover the baseline. A service that starts or stops sending during the
 * baseline has too low a count there, which would look like a rise in traffic. Immutable.
 *
 * @param services those with spans in both {@link #head} and {@link #tail} of the baseline
 */
record BaselineCoverage(Set<String> services) {

  /** The head and the tail are each one of this many equal parts. */
  private static final int PARTS = 10;

  static TimeRange head(TimeRange baseline) {
    long start = baseline.startUnixNanos();
    return new TimeRange(start, start + ComparedRanges.lengthNanos(baseline) / PARTS);
  }

  static TimeRange tail(TimeRange baseline) {
    long end = baseline.endUnixNanos();
    return new TimeRange(end - ComparedRanges.lengthNanos(baseline) / PARTS, end);
  }

  static BaselineCoverage of(List<OperationSeries> head, List<OperationSeries> tail) {
    Set<String> early = head.stream().map(OperationSeries::service).collect(Collectors.toSet());
    return new BaselineCoverage(
        tail.stream()
            .map(OperationSeries::service)
            .filter(early::contains)
            .collect(Collectors.toUnmodifiableSet()));
  }

  boolean covers(String service) {
    return services.contains(service);
  }

  /** Whether the covered services sent at least half of the spans in the range. */
  boolean isCompleteFor(List<OperationSeries> now) {
    double all = 0;
    double covered = 0;
    for (OperationSeries operation : now) {
      long spans = operation.steps().getFirst().red().spanCount();
      all += spans;
      covered += covers(operation.service()) ? spans : 0;
    }
    return !services.isEmpty() && 2 * covered >= all;
  }
}
