package io.heliograph.storage.rollup;

import static java.util.Objects.requireNonNull;

import io.heliograph.storage.partition.maintenance.FrozenEditor;
import io.heliograph.storage.partition.maintenance.PageEdits;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Applies a deletion to the frozen rollups of one partition, in memory.
 *
 * <p>Other rollups are rebuilt from the remaining rows after a deletion. A frozen rollup also
 * counts rows that thinning has removed, so it must be edited instead, without knowing which of
 * those rows the filter would have matched. The deleted rows that still existed are subtracted
 * exactly. An entry is dropped if the filter matches all its rows, and a text that the filter
 * searches for is masked. All other counts stay.
 *
 * <p>Example: a slice counts 1,000 spans of the service checkout, of which thinning has kept 20. A
 * deletion of that service over the whole slice drops all 1,000. A deletion by {@code user.id} that
 * matches 3 of the 20 leaves 997, because the rollup does not have that attribute.
 *
 * <p>Confined to one thread.
 */
public final class FrozenDeletion {

  private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

  private final FrozenRollups frozen;
  private final RowTimes times;
  private final PageEdits rows;
  private final EntryFilter filter;
  private final TimeRange range;
  private final Map<String, FrozenEditor.Writer> files = new HashMap<>();
  private final Map<RollupKind<?>, CachedHour> latestHours = new HashMap<>();
  private final Map<DeletableSummaries<?>, Map<Long, ?>> deletedByKind = new HashMap<>();
  private boolean hasChanges;

  private record CachedHour(long number, SliceDeletion.Hour<?> summaries) {}

  FrozenDeletion(FrozenRollups frozen, RowTimes times, PageEdits rows) {
    this.frozen = frozen;
    this.times = times;
    this.rows = rows;
    this.filter = new EntryFilter(rows.edit().filter(), rows.edit().words());
    this.range = TimeRange.closed(rows.edit().minTimeUnixNanos(), rows.edit().maxTimeUnixNanos());
  }

  /** Reads a frozen rollup; empty if the partition has none, or an unusable one. */
  public <H> Optional<Rollup<H>> load(RollupFormat<H> format) {
    return frozen.load(rows.partition(), format);
  }

  /** Adds a rollup to the files of the rewritten partition. */
  public <H> void keep(RollupFormat<H> format, Rollup<H> rollup) {
    Coverage coverage = rollup.coverage().without(rows.partition(), rows.deletedRows());
    files.put(
        format.frozenName(),
        path ->
            RollupFile.write(
                path, format, new Rollup<>(coverage, rollup.header(), rollup.hours())));
  }

  /**
   * The files of the rewritten partition. A rollup that could not be edited may contain deleted
   * text, so it is omitted, which counts as a change.
   */
  FrozenEditor.Result result() {
    return new FrozenEditor.Result(
        files, hasChanges || !files.keySet().containsAll(rows.partition().frozenNames()));
  }

  <S> void edit(RollupKind<S> kind) {
    KindFormat<S> format = new KindFormat<>(kind);
    load(format).ifPresent(rollup -> keep(format, edit(rollup, format, kind)));
  }

  /** Edits the narrowest slices, and sums the wider ones again, so that all widths agree. */
  public <H, S> Rollup<H> edit(
      Rollup<H> rollup, Summaries<S> summaries, DeletableSummaries<S> kind) {
    Map<Long, S> deleted = deleted(rollup, summaries, kind);
    Function<TimeSlice, Optional<List<SliceTable>>> editor =
        leaf -> {
          S summary = summaries.create();
          summaries.decode(leaf.tables(), summary);
          S ofRows = deleted.getOrDefault(leaf.firstUnixNanos(), summaries.create());
          boolean isChanged =
              kind.delete(
                  summary,
                  ofRows,
                  new SliceDeletion(
                      filter, range, this::hour, leaf.firstUnixNanos(), leaf.lastUnixNanos()));
          hasChanges |= isChanged;
          return isChanged ? Optional.of(summaries.encode(summary)) : Optional.empty();
        };
    return new Rollup<>(
        rollup.coverage(),
        rollup.header(),
        rollup.hours().stream().map(hour -> hour.edit(editor).summed(summaries)).toList());
  }

  /** The summaries of the deleted rows, by the first time of their slice. */
  @SuppressWarnings("unchecked") // each value was computed for its key
  private <S> Map<Long, S> deleted(
      Rollup<?> rollup, Summaries<S> summaries, DeletableSummaries<S> kind) {
    return (Map<Long, S>)
        deletedByKind.computeIfAbsent(kind, _ -> summarize(rollup, summaries, kind));
  }

  private <S> Map<Long, S> summarize(
      Rollup<?> rollup, Summaries<S> summaries, DeletableSummaries<S> kind) {
    NavigableSet<Long> starts = new TreeSet<>(Set.of(Long.MIN_VALUE));
    rollup.hours().stream()
        .flatMap(TimeSlice::leaves)
        .forEach(leaf -> starts.add(leaf.firstUnixNanos()));
    Map<Long, S> bySlice = new HashMap<>();
    rows.forEachDeleted((page, selected) ->
        kind.summarize(
            page,
            adder ->
                TimeGroups.forEach(
                    selected,
                    times.of(page),
                    time -> requireNonNull(starts.floor(time)),
                    (start, members, _, _) ->
                        adder.accept(
                            members, bySlice.computeIfAbsent(start, _ -> summaries.create())))));
    return bySlice;
  }

  @SuppressWarnings("unchecked") // each value was computed for its key
  private <S> SliceDeletion.Hour<S> hour(RollupKind<S> kind, long unixNanos) {
    long number = Math.floorDiv(unixNanos, HOUR_NANOS);
    CachedHour cached = latestHours.get(kind);
    if (cached == null || cached.number != number) {
      cached = new CachedHour(number, readHour(kind, number));
      latestHours.put(kind, cached);
    }
    return (SliceDeletion.Hour<S>) cached.summaries;
  }

  private <S> SliceDeletion.Hour<S> readHour(RollupKind<S> kind, long number) {
    KindFormat<S> format = new KindFormat<>(kind);
    Rollup<Integer> rollup = load(format).orElse(Rollup.empty(0));
    Map<Long, S> deleted = deleted(rollup, format, kind);
    SliceDeletion.Hour<S> sums = new SliceDeletion.Hour<>(kind.newSummary(), kind.newSummary());
    rollup.hours().stream()
        .filter(hour -> Math.floorDiv(hour.firstUnixNanos(), HOUR_NANOS) == number)
        .flatMap(TimeSlice::leaves)
        .forEach(leaf -> {
          format.decode(leaf.tables(), sums.stored());
          kind.merge(
              sums.deleted(), deleted.getOrDefault(leaf.firstUnixNanos(), kind.newSummary()));
        });
    return sums;
  }
}
