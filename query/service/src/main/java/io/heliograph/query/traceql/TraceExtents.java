package io.heliograph.query.traceql;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.heliograph.base.log.LogEnds;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.spancopy.ShardCopySources;
import io.heliograph.query.spancopy.SpanCopyCalls;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.aggregate.Aggregation;
import io.heliograph.storage.change.WrittenTimes;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.extract.JoinedSpans;
import io.heliograph.tracestore.extract.NeededSpans;
import io.heliograph.tracestore.extract.Projection;
import io.heliograph.tracestore.search.JoinScan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Widens time ranges to the whole traces that have spans in them. */
public final class TraceExtents {

  public static final RangeSet<Long> ALL = ImmutableRangeSet.of(Range.all());

  record Scan(List<TimeRange> ranges, Filter filter, Optional<LogEnds> pinned) {}

  record Scanned(List<TimeRange> starts, boolean isComplete) {}

  private static final ShardCall<Scan, Scanned> SCAN =
      ShardCall.of("traces.extents", Scan.class, Scanned.class, TraceExtents::scan)
          .after((shard, scan) -> SpanCopyCalls.reached(shard, scan.pinned()));

  public static final List<ShardMethod> SHARD_METHODS = List.of(SCAN);

  private TraceExtents() {}

  /**
   * Extends {@code times} to the start of every span in the traces that have a matching span at
   * those times. Returns {@link #ALL} if not all spans could be read.
   */
  public static RangeSet<Long> of(Shards shards, Call call, RangeSet<Long> times, Filter filter) {
    RangeSet<Long> extents = TreeRangeSet.create(times);
    if (times.isEmpty()) {
      return extents;
    }
    Scan scan = new Scan(coalesced(times), filter, ShardCopySources.pin(shards, call));
    for (Scanned shard : shards.all(call, SCAN, scan).values()) {
      if (!shard.isComplete()) {
        return ALL;
      }
      shard
          .starts()
          .forEach(
              range -> extents.add(Range.closed(range.startUnixNanos(), range.lastUnixNanos())));
    }
    return extents;
  }

  private static Scanned scan(LocalShard shard, Call call, Scan request) {
    TraceStore store = ShardCopySources.forScans(shard, call, request.pinned());
    RangeSet<Long> extents = TreeRangeSet.create();
    for (TimeRange starts : request.ranges()) {
      JoinScan scan = new JoinScan(starts, request.filter(), NeededSpans.ALL, Projection.NONE);
      var sink = new Aggregation<JoinedSpans, Starts>(() -> new Starts(extents));
      if (!store.join(call.scope(), scan, call.budget(), sink).isComplete()) {
        return new Scanned(List.of(), false);
      }
    }
    return new Scanned(
        extents.asRanges().stream()
            .map(range -> TimeRange.closed(range.lowerEndpoint(), range.upperEndpoint()))
            .toList(),
        true);
  }

  /** A few ranges that cover the times, so that neighbouring ones share a scan. */
  private static List<TimeRange> coalesced(RangeSet<Long> times) {
    WrittenTimes covered = new WrittenTimes();
    times.asRanges().forEach(range -> covered.add(range.lowerEndpoint(), range.upperEndpoint()));
    List<TimeRange> ranges = new ArrayList<>();
    covered.drain((first, last) -> ranges.add(TimeRange.closed(first, last)));
    return ranges;
  }

  /** Adds the starts of spans to a set that all workers share. */
  private record Starts(RangeSet<Long> extents) implements Accumulator<JoinedSpans, Starts> {

    @Override
    public void add(JoinedSpans spans) {
      LongColumn starts = spans.starts();
      WrittenTimes seen = new WrittenTimes();
      for (int row : spans.visible().toArray()) {
        seen.add(starts.at(row));
      }
      synchronized (extents) {
        seen.drain((first, last) -> extents.add(Range.closed(first, last)));
      }
    }

    @Override
    public void merge(Starts other) {}
  }
}
