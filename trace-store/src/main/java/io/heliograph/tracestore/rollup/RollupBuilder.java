package io.heliograph.tracestore.rollup;

import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.page.RowSet;
import io.heliograph.tracestore.page.PageCall;
import io.heliograph.tracestore.page.PageSums;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.tracestore.red.RedSink;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Extends a rollup by a batch of pages, or corrects its calls. Only the slices that get spans are
 * encoded again. Confined to one thread.
 */
final class RollupBuilder {

  /** Bounds the memory for generated service names and environments. */
  private static final int KEYS_MAX = 100_000;

  /** Bounds the memory for random timestamps. */
  private static final int HOURS_MAX = 10_000;

  private static final long SLOT_NANOS = TimeSlice.WIDTHS_NANOS.getLast();

  /** The batch's sums in one interval. */
  private static final class Sums {
    private final Map<Integer, Red> spans = new HashMap<>();
    private final Map<Integer, Red> calls = new HashMap<>();
    private long firstUnixNanos = Long.MAX_VALUE;
    private long lastUnixNanos = Long.MIN_VALUE;

    void include(long unixNanos) {
      firstUnixNanos = Math.min(firstUnixNanos, unixNanos);
      lastUnixNanos = Math.max(lastUnixNanos, unixNanos);
    }

    /** Adds other sums and takes over their accumulators, so they must not be used afterwards. */
    void take(Sums other) {
      include(other.firstUnixNanos);
      include(other.lastUnixNanos);
      take(other.spans, spans);
      take(other.calls, calls);
    }

    private static void take(Map<Integer, Red> from, Map<Integer, Red> into) {
      from.forEach((key, red) -> {
        Red known = into.putIfAbsent(key, red);
        if (known != null) {
          known.include(red);
        }
      });
    }
  }

  private final Rollup base;
  private final RollupKeys keys;

  /** The sums, keyed by the number of the interval of the smallest width. */
  private final Map<Long, Sums> slots = new HashMap<>();

  private final Sink sink = new Sink();
  private Coverage coverage;

  /**
   * @param base its cells must be in memory
   */
  RollupBuilder(Rollup base) {
    this.base = base;
    this.keys = new RollupKeys(base.keys());
    this.coverage = base.coverage();
  }

  /** Adds the next page of the file. After a failure, the builder must be discarded. */
  void add(PageAddress address, SpanPage page) {
    PageSums sums = new PageSums(page);
    RowSet rows = RowSet.all(page.rowCount());
    sums.addSpans(rows, sink);
    sums.addCalls(rows, sink);
    coverage = coverage.with(address);
  }

  /** Adds or retracts a call of a page that the rollup covers. */
  void change(RedKey.Calls key, PageCall call, boolean isRetracted) {
    call.applyTo(sink.of(key).apply(sink.slot(call.startUnixNanos())), isRetracted);
  }

  /** The extended rollup; empty if it has too many keys or hours to be worth its memory. */
  Optional<Rollup> build() {
    if (keys.weight() > KEYS_MAX) {
      return Optional.empty();
    }
    List<TimeSlice> hours = merge(base.hours(), slots.values(), 0, _ -> {});
    return hours.size() > HOURS_MAX
        ? Optional.empty()
        : Optional.of(new Rollup(coverage, base.generation(), keys.list(), hours));
  }

  /**
   * Adds slots to the slices of one level.
   *
   * @param parent receives the sums that were added to each slice
   */
  private List<TimeSlice> merge(
      List<TimeSlice> known, Collection<Sums> added, int level, Consumer<Sums> parent) {
    long width = TimeSlice.WIDTHS_NANOS.get(level);
    SortedMap<Long, TimeSlice> slices = new TreeMap<>();
    known.forEach(slice -> slices.put(Math.floorDiv(slice.firstUnixNanos(), width), slice));
    added.stream()
        .collect(Collectors.groupingBy(slot -> Math.floorDiv(slot.firstUnixNanos, width)))
        .forEach(
            (index, group) -> slices.put(index, merge(slices.get(index), group, level, parent)));
    return List.copyOf(slices.values());
  }

  private TimeSlice merge(
      @Nullable TimeSlice known, List<Sums> added, int level, Consumer<Sums> parent) {
    boolean isSmallest = level == TimeSlice.WIDTHS_NANOS.size() - 1;
    Sums sums = isSmallest ? added.getFirst() : new Sums();
    List<TimeSlice> parts = known == null ? List.of() : known.parts();
    if (!isSmallest && known != null && parts.isEmpty()) {
      added.forEach(sums::take);
    } else if (!isSmallest) {
      parts = merge(parts, added, level + 1, sums::take);
    }
    TimeSlice slice = slice(known, sums, parts);
    parent.accept(sums);
    return slice;
  }

  private TimeSlice slice(@Nullable TimeSlice known, Sums added, List<TimeSlice> parts) {
    long spanCount = 0;
    for (Red red : added.spans.values()) {
      spanCount += red.storedSpanCount();
    }
    return known == null
        ? new TimeSlice(
            added.firstUnixNanos,
            added.lastUnixNanos,
            spanCount,
            Cells.of(added.spans),
            Cells.of(added.calls),
            parts,
            coverage.endOffset())
        : new TimeSlice(
            Math.min(known.firstUnixNanos(), added.firstUnixNanos),
            Math.max(known.lastUnixNanos(), added.lastUnixNanos),
            known.spanCount() + spanCount,
            sum(known.spans(), added.spans),
            sum(known.calls(), added.calls),
            parts,
            coverage.endOffset());
  }

  private static Cells sum(Cells known, Map<Integer, Red> added) {
    Map<Integer, Red> sums = new HashMap<>();
    known.addTo(key -> at(sums, key));
    added.forEach((key, red) -> at(sums, key).include(red));
    return Cells.of(sums);
  }

  private static Red at(Map<Integer, Red> sums, Integer key) {
    return sums.computeIfAbsent(key, _ -> new Red(_ -> {}));
  }

  private final class Sink implements RedSink {

    private long latestSlot = SKIPPED;
    private Sums latest = new Sums();

    @Override
    public long slot(long startUnixNanos) {
      long slot = Math.floorDiv(startUnixNanos, SLOT_NANOS);
      sums(slot).include(startUnixNanos);
      return slot;
    }

    private Sums sums(long slot) {
      if (slot != latestSlot) {
        latestSlot = slot;
        latest = slots.computeIfAbsent(slot, _ -> new Sums());
      }
      return latest;
    }

    @Override
    public LongFunction<Red> of(RedKey key) {
      Integer number = keys.number(key);
      return key instanceof RedKey.Spans
          ? slot -> at(sums(slot).spans, number)
          : slot -> at(sums(slot).calls, number);
    }
  }
}
