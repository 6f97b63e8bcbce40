package io.heliograph.analysis.errors;

import com.google.common.math.LongMath;
import io.heliograph.analysis.errors.scan.ExceptionReads;
import io.heliograph.analysis.errors.scan.FoundExceptions;
import io.heliograph.analysis.errors.scan.Sighting;
import io.heliograph.analysis.errors.scan.SourceFilter;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.Call;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The occurrences of all groups in a time range, and the history of these groups. Immutable.
 *
 * @param occurrences the occurrences in the requested sources, keyed by group ID
 * @param histories the histories in all sources, keyed by group ID
 * @param warnings one sentence for each reason that data is missing
 */
record GroupCounts(
    Map<String, List<Occurrence>> occurrences,
    Map<String, GroupHistory> histories,
    List<Warning> warnings) {

  /** A history starts this long before the time range. */
  private static final long HISTORY_NANOS = Duration.ofDays(30).toNanos();

  /* The range is read first, so that a query that runs out of time still has its counts. */
  static GroupCounts read(ExceptionReads reads, Call call, TimeRange range, SourceFilter sources) {
    FoundExceptions inRange = reads.sample(call, range, sources);
    Map<String, List<Occurrence>> occurrences =
        Occurrences.of(inRange.samples().values(), call.budget());
    FoundExceptions history = reads.sightings(call, historyOf(range.startUnixNanos()), range);
    List<Sighting> sightings =
        Stream.concat(inRange.sightings().stream(), history.sightings().stream()).toList();
    return new GroupCounts(
        occurrences,
        GroupHistory.byGroup(sightings.stream()),
        Stream.concat(inRange.warnings().stream(), history.warnings().stream())
            .distinct()
            .toList());
  }

  FormerGroups formerGroups() {
    return new FormerGroups(histories.values());
  }

  /** The time range of the history for a query that starts at the given time. */
  static TimeRange historyOf(long startUnixNanos) {
    return new TimeRange(LongMath.saturatedSubtract(startUnixNanos, HISTORY_NANOS), Long.MAX_VALUE);
  }
}
