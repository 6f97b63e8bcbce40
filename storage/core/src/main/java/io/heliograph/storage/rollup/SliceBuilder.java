package io.heliograph.storage.rollup;

import static com.google.common.base.Preconditions.checkArgument;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Collects the summaries of a batch of rows, and adds them to the slices of a rollup. Confined to
 * one thread.
 *
 * <p>Only the slices that get rows are encoded again. A wide slice is first summed from its parts
 * when a batch has no more rows for it, so that steady ingestion encodes only the narrowest slices.
 *
 * <p>Late rows are added to the sums at every level, which is cheap for a few. A backfill, however,
 * would pay for all levels in every batch. A slice therefore loses its sum again when a batch has
 * rows for over half of its narrowest slices: a full hour keeps it for 3 slots, but not for 200.
 */
public final class SliceBuilder<S> {

  /** The batch's rows in one interval of the narrowest width. */
  public static final class Slot<S> {
    private final S summary;
    private long firstUnixNanos = Long.MAX_VALUE;
    private long lastUnixNanos = Long.MIN_VALUE;
    private long rowCount;

    private Slot(S summary) {
      this.summary = summary;
    }

    public S summary() {
      return summary;
    }

    /** Records the time of a row. Every slot needs at least one. */
    public void include(long unixNanos) {
      firstUnixNanos = Math.min(firstUnixNanos, unixNanos);
      lastUnixNanos = Math.max(lastUnixNanos, unixNanos);
    }

    public void addRows(long count) {
      rowCount += count;
    }
  }

  private final Summaries<S> summaries;
  private final int narrowestLevel;
  private final long slotNanos;
  private final Map<Long, Slot<S>> slots = new HashMap<>();

  /**
   * @param resolution the width of the narrowest slices
   */
  public SliceBuilder(Summaries<S> summaries, Duration resolution) {
    this.summaries = summaries;
    this.narrowestLevel = TimeSlice.WIDTHS.indexOf(resolution);
    this.slotNanos = resolution.toNanos();
    checkArgument(
        narrowestLevel >= 0,
        "invalid resolution: %s (expected: one of %s)",
        resolution,
        TimeSlice.WIDTHS);
  }

  /** The number of the slot that contains a time. */
  public long slotOf(long unixNanos) {
    return Math.floorDiv(unixNanos, slotNanos);
  }

  public Slot<S> slot(long number) {
    return slots.computeIfAbsent(number, _ -> new Slot<>(summaries.create()));
  }

  public Collection<Slot<S>> slots() {
    return slots.values();
  }

  /**
   * Returns the top level of slices with the batch added.
   *
   * @param hours their tables must be in memory
   * @param coverage that of the resulting rollup
   */
  public List<TimeSlice> addTo(List<TimeSlice> hours, Coverage coverage) {
    return slots.isEmpty() ? hours : merge(hours, slots.values(), 0, coverage.endOffset(), false);
  }

  private List<TimeSlice> merge(
      List<TimeSlice> known,
      Collection<Slot<S>> added,
      int level,
      long updatedAt,
      boolean isInSum) {
    long width = TimeSlice.WIDTHS.get(level).toNanos();
    Map<Long, List<Slot<S>>> groups =
        added.stream()
            .collect(Collectors.groupingBy(slot -> Math.floorDiv(slot.firstUnixNanos, width)));
    SortedMap<Long, TimeSlice> slices = new TreeMap<>();
    for (TimeSlice slice : known) {
      long index = Math.floorDiv(slice.firstUnixNanos(), width);
      slices.put(index, groups.containsKey(index) ? slice : slice.summed(summaries));
    }
    groups.forEach((index, group) ->
        slices.put(index, merge(slices.get(index), group, level, updatedAt, isInSum)));
    return List.copyOf(slices.values());
  }

  /**
   * @param isInSum whether the wider slice keeps its sum, for which this one must keep its own
   */
  private TimeSlice merge(
      @Nullable TimeSlice known, List<Slot<S>> added, int level, long updatedAt, boolean isInSum) {
    long first = known == null ? Long.MAX_VALUE : known.firstUnixNanos();
    long last = known == null ? Long.MIN_VALUE : known.lastUnixNanos();
    long rowCount = known == null ? 0 : known.rowCount();
    for (Slot<S> slot : added) {
      first = Math.min(first, slot.firstUnixNanos);
      last = Math.max(last, slot.lastUnixNanos);
      rowCount += slot.rowCount;
    }
    boolean hasParts = known == null ? level < narrowestLevel : !known.parts().isEmpty();
    boolean keepsSum =
        known != null
            && known.isSummed()
            && (!hasParts || isInSum || 2L * added.size() <= known.leaves().count());
    List<TimeSlice> parts =
        hasParts
            ? merge(
                known == null ? List.of() : known.parts(), added, level + 1, updatedAt, keepsSum)
            : List.of();
    List<SliceTable> tables;
    if (known == null) {
      tables = hasParts ? List.of() : summaries.encode(added.getFirst().summary);
    } else {
      // A summed slice has only summed parts, so a new part leaves it to be summed later.
      boolean staysSummed = keepsSum && parts.stream().allMatch(TimeSlice::isSummed);
      tables = staysSummed ? sum(known.tables(), added, level) : List.of();
    }
    return new TimeSlice(first, last, rowCount, tables, parts, updatedAt);
  }

  private List<SliceTable> sum(List<SliceTable> known, List<Slot<S>> added, int level) {
    S sum = summaries.create();
    summaries.decode(known, sum);
    added.forEach(slot -> summaries.merge(sum, slot.summary));
    return level < narrowestLevel ? summaries.encodeWide(sum) : summaries.encode(sum);
  }
}
