package io.heliograph.tracestore.search;

import com.google.common.collect.Lists;
import com.google.common.math.LongMath;
import com.google.common.primitives.Ints;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.rollup.RestOfPages;
import io.heliograph.storage.rollup.RollupReader;
import io.heliograph.storage.rollup.TimeSlice;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.table.HashFilter;
import io.heliograph.storage.table.LongMap;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Finds the times at which some traces have spans, by probing the {@link TraceIdRollup}. Confined
 * to the searching thread.
 *
 * <p>For example, the traces of 10:00 to 10:05 may give two periods: 09:59 to 10:06 with all of
 * them, and 14:30 with one trace that has a late span. No other page needs to be opened.
 */
final class TracePeriods {

  private static final long MINUTE_NANOS = TraceIdRollup.INSTANCE.resolution().toNanos();

  /** Keeps false positives, each of which costs a cache miss in the map, below 1 %. */
  private static final int FILTER_BITS_PER_TRACE = 16;

  /** The greatest memory per trace: its slots in the map and the filter, and a link. */
  static final int TRACE_BYTES = 56;

  /**
   * Consecutive minutes in which some of the traces probably have spans.
   *
   * @param rowCount the number of all spans in those minutes
   */
  record Period(TimeRange range, long rowCount, List<TraceId> traceIds) {}

  /** The result for one slice; the traces are indexes into the list. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Found(long firstUnixNanos, long lastUnixNanos, long rowCount, int[] traces) {
    static final Found NOTHING = new Found(0, 0, 0, new int[0]);
  }

  private final List<TraceId> traceIds;
  private final HashFilter filter;

  /** By hash: the first trace that has it. */
  private final LongMap firsts;

  /** By trace: another one with the same hash, or {@link LongMap#ABSENT}. */
  private final int[] next;

  private final List<Found> found = new ArrayList<>();

  TracePeriods(List<TraceId> traceIds) {
    this.traceIds = traceIds;
    this.filter = new HashFilter(FILTER_BITS_PER_TRACE * traceIds.size());
    this.firsts = new LongMap(traceIds.size());
    this.next = new int[traceIds.size()];
    for (int trace = 0; trace < next.length; trace++) {
      long hash = TraceIdRollup.hash(traceIds.get(trace));
      filter.add(hash);
      next[trace] = LongMap.ABSENT;
      int first = firsts.putIfAbsent(hash, trace);
      if (first != LongMap.ABSENT) {
        next[trace] = next[first];
        next[first] = trace;
      }
    }
  }

  /**
   * Probes the stored slices of a range, and returns the candidate pages that they do not cover.
   *
   * @param skipped the slices within this range are not needed
   */
  RestOfPages probe(
      RollupReader rollups, Candidates candidates, TimeRange range, TimeRange skipped) {
    return rollups.select(
        TraceIdRollup.INSTANCE,
        range,
        candidates,
        slice ->
            skipped.contains(slice.firstUnixNanos()) && skipped.contains(slice.lastUnixNanos())
                ? Optional.of(Found.NOTHING)
                : probe(slice),
        _ -> Optional.empty(),
        slice -> {
          if (slice.traces.length > 0) {
            found.add(slice);
          }
        });
  }

  /** Empty if only the slice's parts have hashes. */
  private Optional<Found> probe(TimeSlice slice) {
    if (!slice.parts().isEmpty()) {
      return Optional.empty();
    }
    IntStream.Builder traces = IntStream.builder();
    boolean hasHashes =
        TraceIdRollup.forEach(
            slice.tables().getFirst().input(),
            hash -> {
              int trace = filter.mayContain(hash) ? firsts.get(hash) : LongMap.ABSENT;
              for (; trace != LongMap.ABSENT; trace = next[trace]) {
                traces.add(trace);
              }
            });
    if (!hasHashes) {
      return Optional.empty();
    }
    int[] numbers = traces.build().toArray();
    return Optional.of(
        new Found(slice.firstUnixNanos(), slice.lastUnixNanos(), slice.rowCount(), numbers));
  }

  /** Visits the periods, after probing. */
  void forEach(Consumer<Period> visitor) {
    found.sort(Comparator.comparingLong(Found::firstUnixNanos));
    for (int i = 0; i < found.size(); ) {
      long first = found.get(i).firstUnixNanos;
      long last = first;
      long rowCount = 0;
      RowSet traces = RowSet.none(next.length);
      for (;
          i < found.size()
              && found.get(i).firstUnixNanos <= LongMath.saturatedAdd(last, MINUTE_NANOS);
          i++) {
        last = Math.max(last, found.get(i).lastUnixNanos);
        rowCount += found.get(i).rowCount;
        Arrays.stream(found.get(i).traces).forEach(traces::add);
      }
      List<TraceId> ids = Lists.transform(Ints.asList(traces.toArray()), traceIds::get);
      visitor.accept(new Period(TimeRange.closed(first, last), rowCount, ids));
    }
  }
}
