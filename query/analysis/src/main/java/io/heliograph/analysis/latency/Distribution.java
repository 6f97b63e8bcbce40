package io.heliograph.analysis.latency;

import io.heliograph.api.v1.HopTime;
import io.heliograph.api.v1.IntervalExample;
import io.heliograph.api.v1.LatencyBand;
import io.heliograph.api.v1.LatencyDistribution;
import io.heliograph.api.v1.LatencyHop;
import io.heliograph.api.v1.LatencyPercentile;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.traceql.metrics.Quantile;
import io.heliograph.traceql.metrics.SpanSeriesQuery;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The analysis of one set of intervals. Immutable.
 *
 * @param name the value of a group; empty for other sets
 * @param query lists the intervals
 */
record Distribution(
    String name,
    String query,
    Curve curve,
    double tailQuantile,
    IntervalSet set,
    Band typical,
    Band tail,
    HopTable hops) {

  private static final int EXAMPLES_MAX = 3;

  /**
   * @param paths those of the set's samples
   */
  static Distribution of(
      String name,
      String query,
      Curve curve,
      double tailQuantile,
      IntervalSet set,
      Map<Interval, Path> paths) {
    Band typical = Band.of(set.typical(), paths);
    Band tail = Band.of(set.tail(), paths);
    return new Distribution(
        name, query, curve, tailQuantile, set, typical, tail, new HopTable(typical, tail));
  }

  String tailQuery() {
    return atLeast(curve.at(tailQuantile));
  }

  private String atLeast(long nanos) {
    return query + " | { interval >= " + nanos + "ns }";
  }

  private String typicalQuery() {
    return "%s | { interval >= %dns && interval <= %dns }"
        .formatted(query, curve.at(Curve.TYPICAL_FROM), curve.at(Curve.TYPICAL_TO));
  }

  LatencyDistribution message(TimeRange range, HostOffsets offsets) {
    LatencyDistribution.Builder message =
        LatencyDistribution.newBuilder().setName(name).setQuery(query);
    message
        .getRangeBuilder()
        .setStartUnixNano(range.startUnixNanos())
        .setEndUnixNano(range.endUnixNanos());
    if (set.count() == 0 || curve.count() == 0) {
      return message.build();
    }
    Curve.QUANTILES.forEach(quantile -> message.addPercentiles(percentile(quantile)));
    hops.rows().forEach(row -> message.addHops(hop(row, offsets)));
    hops.tailHop().ifPresent(row -> message.setTailHop(hops.rows().indexOf(row)));
    return message
        .setCount(set.weightedCount())
        .setNegativeCount(set.negativeCount() + Math.round(set.droppedNegative()))
        .setRelativeError(curve.isExact() ? 0 : SpanSeriesQuery.QUANTILE_ERROR_MAX)
        .setLongest(set.examples().getLast().message())
        .setTypical(band(typical, Curve.TYPICAL_FROM, Curve.TYPICAL_TO, typicalQuery()))
        .setTail(band(tail, tailQuantile, 1, tailQuery()))
        .addAllClockOffsets(
            offsets.between(
                Stream.concat(typical.sample().stream(), tail.sample().stream())
                    .map(path -> new HostOffsets.Ends(path.from().site(), path.to().site()))))
        .build();
  }

  private LatencyPercentile percentile(double quantile) {
    Interval example = set.example(curve.at(quantile));
    return LatencyPercentile.newBuilder()
        .setQuantile(quantile)
        // An estimate can exceed the longest interval.
        .setNanos(Math.min(curve.at(quantile), example.nanos()))
        .setTooFew(set.count() < new Quantile(quantile).minValueCount())
        .setExample(example.message())
        .setQuery(atLeast(example.nanos()))
        .build();
  }

  private static LatencyBand band(Band band, double lower, double upper, String query) {
    return LatencyBand.newBuilder()
        .setLowerQuantile(lower)
        .setUpperQuantile(upper)
        .setCount(band.count())
        .setSampleCount(band.sample().size())
        .setMeanNanos(band.meanNanos())
        .setQuery(query)
        .addAllExamples(middle(band.sample().stream().map(Path::interval)))
        .build();
  }

  private LatencyHop hop(HopTable.Row row, HostOffsets offsets) {
    double excess = tail.meanNanos() - typical.meanNanos();
    Hop hop = Frequent.among(row.hops(), 1).stream().findFirst().orElse(Hop.OTHER);
    LatencyHop.Builder message =
        LatencyHop.newBuilder()
            .setName(row.name())
            .setKind(LatencyHop.Kind.valueOf("KIND_" + hop.kind()))
            .setService(hop.span().service())
            .setTypical(time(row.typical(), Distribution::middle))
            .setTail(time(row.tail(), Distribution::longest))
            .setExcessShare(excess > 0 ? row.excessNanos() / excess : 0)
            .setDominantCount(row.dominantCount())
            .addAllClockOffsets(
                offsets.between(
                    row.hops()
                        .map(one -> new HostOffsets.Ends(one.from().site(), one.to().site()))));
    if (hop.kind() != Hop.Kind.OTHER) {
      message.setFrom(hop.from().message()).setTo(hop.to().message());
    }
    return message.build();
  }

  private static HopTime time(
      HopTable.Column column, Function<Stream<Interval>, List<IntervalExample>> examples) {
    return HopTime.newBuilder()
        .setMeanNanos(column.meanNanos())
        .setCount(column.occurrences().size())
        .addAllExamples(
            examples.apply(column.occurrences().stream().map(HopTable.Occurrence::interval)))
        .build();
  }

  private static List<IntervalExample> middle(Stream<Interval> intervals) {
    List<Interval> sorted = intervals.sorted(Interval.BY_LENGTH).toList();
    return examples(sorted.stream().skip(Math.max(0, (sorted.size() - EXAMPLES_MAX) / 2)));
  }

  private static List<IntervalExample> longest(Stream<Interval> intervals) {
    return examples(intervals.sorted(Interval.BY_LENGTH.reversed()));
  }

  private static List<IntervalExample> examples(Stream<Interval> intervals) {
    return intervals.limit(EXAMPLES_MAX).map(Interval::message).toList();
  }
}
