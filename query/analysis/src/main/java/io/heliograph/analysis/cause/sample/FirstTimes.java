package io.heliograph.analysis.cause.sample;

import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.SliceScan;
import io.heliograph.storage.search.TimeRange;
import java.util.Arrays;
import java.util.List;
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
  private final List<Smallest> bySlice;

  FirstTimes(TimesRequest request) {
    this.slices = request.slices;
    this.bySlice = Stream.generate(() -> new Smallest(request.limit)).limit(Slices.STRATA).toList();
  }

  /** Returns a scan that stops reading each slice as soon as its first times are known. */
  SliceScan scan() {
    return new SliceScan(slices.all(), slice -> bySlice.get(slice).bound());
  }

  void add(RowSet rows, LongColumn times) {
    for (int i = 0; i < bySlice.size(); i++) {
      TimeRange slice = slices.all().get(i);
      Smallest first = bySlice.get(i);
      RowSet early =
          times.between(slice.startUnixNanos(), Math.min(slice.lastUnixNanos(), first.bound()));
      early.and(rows);
      for (int row = early.next(0); row >= 0; row = early.next(row + 1)) {
        first.add(times.at(row));
      }
    }
  }

  Times times() {
    return new Times(bySlice.stream().map(Smallest::toArray).toList());
  }
}
