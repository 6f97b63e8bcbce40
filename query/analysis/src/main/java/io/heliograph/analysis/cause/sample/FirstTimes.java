package io.heliograph.analysis.cause.sample;

import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.SliceScan;
import io.heliograph.storage.search.TimeRange;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.Stream;

/** Collects the earliest times of the items in each slice, on a shard. Confined to one thread. */
final class FirstTimes {

  /** Requests the first {@code limit} times of matching items in each slice. */
  record TimesRequest(Slices slices, Filter filter, int limit) {

    /** The time of a slice's last item within the limit; {@link Long#MAX_VALUE} if it has fewer. */
    long lastUnixNanos(List<Times> shards, int slice) {
      long[] times =
          shards.stream()
              .flatMapToLong(part -> Arrays.stream(part.bySlice.get(slice)))
              .sorted()
              .toArray();
      return times.length < limit ? Long.MAX_VALUE : times[limit - 1];
    }
  }

  record Times(List<long[]> bySlice) {}

  private final Slices slices;
  private final int limit;

  /** The earliest times so far. The head of a queue is the latest of them. */
  private final List<Queue<Long>> bySlice =
      Stream.<Queue<Long>>generate(() -> new PriorityQueue<>(Comparator.reverseOrder()))
          .limit(Slices.STRATA)
          .toList();

  FirstTimes(TimesRequest request) {
    this.slices = request.slices;
    this.limit = request.limit;
  }

  /** Times from this one on cannot change the result of a slice. */
  private long bound(int slice) {
    return bySlice.get(slice).size() < limit ? Long.MAX_VALUE : bySlice.get(slice).element();
  }

  /** Returns a scan that stops reading each slice as soon as its first times are known. */
  SliceScan scan() {
    return new SliceScan(slices.all(), this::bound);
  }

  void add(RowSet rows, LongColumn times) {
    for (int i = 0; i < bySlice.size(); i++) {
      TimeRange slice = slices.all().get(i);
      Queue<Long> first = bySlice.get(i);
      RowSet early =
          times.between(slice.startUnixNanos(), Math.min(slice.lastUnixNanos(), bound(i)));
      early.and(rows);
      for (int row = early.next(0); row >= 0; row = early.next(row + 1)) {
        if (times.at(row) < bound(i) && first.add(times.at(row)) && first.size() > limit) {
          first.remove();
        }
      }
    }
  }

  Times times() {
    return new Times(
        bySlice.stream()
            .map(first -> first.stream().mapToLong(time -> time).sorted().toArray())
            .toList());
  }
}
