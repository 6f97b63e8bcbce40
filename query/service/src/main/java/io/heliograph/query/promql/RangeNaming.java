package io.heliograph.query.promql;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import com.google.common.math.LongMath;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.query.call.Call;
import io.heliograph.query.series.Metrics;
import io.heliograph.storage.change.WrittenTimes;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The {@link DistinguishingLabels} of a query's selectors over its whole range. Results of
 * different ranges can be joined if they were evaluated with equal labels. Immutable.
 */
public final class RangeNaming {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** A selector, and the samples that it reads in the whole range. */
  public record Selection(List<LabelMatcher> matchers, SampleRange range) {

    private Range<Long> times() {
      return Range.closedOpen(
          LongMath.saturatedMultiply(range.from(), NANOS_PER_MILLI),
          LongMath.saturatedMultiply(range.to() + 1, NANOS_PER_MILLI));
    }
  }

  /**
   * @param senders the exporters in the selection's range, and possibly in earlier ranges
   */
  private record Named(Selection selection, TargetSenders senders, DistinguishingLabels labels) {}

  private final List<Named> selections;
  private final Map<List<LabelMatcher>, DistinguishingLabels> labels;

  private RangeNaming(
      List<Named> selections, Map<List<LabelMatcher>, DistinguishingLabels> labels) {
    this.selections = selections;
    this.labels = labels;
  }

  /**
   * Empty if anything besides the labels depends on the range, or if an index could not be read.
   */
  public static Optional<RangeNaming> of(Metrics metrics, Call call, List<Selection> selections) {
    return of(selections.stream().map(selection -> name(metrics, call, selection)).toList());
  }

  private static Optional<RangeNaming> of(List<Optional<Named>> selections) {
    if (selections.stream().anyMatch(Optional::isEmpty)) {
      return Optional.empty();
    }
    List<Named> all = selections.stream().map(Optional::orElseThrow).toList();
    Map<List<LabelMatcher>, DistinguishingLabels> labels = new HashMap<>();
    for (Named named : all) {
      // The store sees only the matchers, so selectors with equal ones must agree.
      if (!labels
          .computeIfAbsent(named.selection.matchers, _ -> named.labels)
          .equals(named.labels)) {
        return Optional.empty();
      }
    }
    return Optional.of(new RangeNaming(all, labels));
  }

  /**
   * Returns the naming of the same query over another range; empty if its labels differ.
   *
   * @param changedTimes the times whose data changed since this naming was made, in Unix
   *     nanoseconds
   */
  public Optional<RangeNaming> moveTo(
      Metrics metrics, Call call, List<Selection> moved, RangeSet<Long> changedTimes) {
    List<Optional<Named>> named = new ArrayList<>();
    for (int i = 0; i < moved.size(); i++) {
      Selection selection = moved.get(i);
      named.add(
          extend(metrics, call, selections.get(i), selection, changedTimes)
              .or(() -> name(metrics, call, selection)));
    }
    return of(named).filter(naming -> naming.labels.equals(labels));
  }

  /** Scans only new and changed times. Empty unless each target still has a single exporter. */
  private static Optional<Named> extend(
      Metrics metrics, Call call, Named earlier, Selection now, RangeSet<Long> changedTimes) {
    if (earlier.senders.hasSharedMetric()) {
      return Optional.empty();
    }
    RangeSet<Long> unknown = TreeRangeSet.create(List.of(now.times()));
    unknown.remove(earlier.selection.times());
    unknown.addAll(changedTimes.subRangeSet(now.times()));
    WrittenTimes ranges = new WrittenTimes();
    unknown.asRanges().forEach(times -> ranges.add(times.lowerEndpoint(), times.upperEndpoint()));
    List<TimeRange> unread = new ArrayList<>();
    ranges.drain((first, last) ->
        unread.add(StoreSeries.times(first / NANOS_PER_MILLI, last / NANOS_PER_MILLI)));
    Optional<TargetSenders> senders =
        unread.isEmpty()
            ? Optional.of(earlier.senders)
            : new NamingReads(metrics, call)
                .senders(now.matchers, unread)
                .map(added -> TargetSenders.merge(List.of(earlier.senders, added)));
    return senders
        .filter(all -> !all.hasSharedMetric() && !all.hasSharedTarget())
        .map(all -> new Named(now, all, DistinguishingLabels.NONE));
  }

  private static Optional<Named> name(Metrics metrics, Call call, Selection selection) {
    NamingReads reads = new NamingReads(metrics, call);
    TimeRange times = StoreSeries.times(selection.range.from(), selection.range.to());
    return reads
        .senders(selection.matchers, List.of(times))
        .filter(senders -> !senders.hasSharedTarget())
        .flatMap(senders ->
            (senders.hasSharedMetric()
                    ? reads.labels(selection.matchers, selection.range)
                    : Optional.of(DistinguishingLabels.NONE))
                .map(labels -> new Named(selection, senders, labels)));
  }

  /** The decisions for one evaluation of the range or of a part of it. */
  public RangeDecisions decisions() {
    return new RangeDecisions(labels);
  }

  /** The approximate retained heap size. */
  public long sizeBytes() {
    // A target with labels of its own takes several times the memory of its hashes.
    return selections.stream()
        .mapToLong(named -> named.senders.sizeBytes() * (named.labels.isEmpty() ? 1 : 5))
        .sum();
  }
}
