package io.heliograph.storage.rollup;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The summary of the rows of some partitions in an aligned interval. Immutable.
 *
 * @param firstUnixNanos the earliest time of a row
 * @param lastUnixNanos the latest time of a row
 * @param tables empty while the slice grows and only its parts have summaries
 * @param parts the same rows in the non-empty slices of the next width, oldest first; empty at the
 *     smallest width, or if they were pruned
 * @param updatedAt the rollup's {@link Coverage#endOffset} when rows were last added
 */
public record TimeSlice(
    long firstUnixNanos,
    long lastUnixNanos,
    long rowCount,
    List<SliceTable> tables,
    List<TimeSlice> parts,
    long updatedAt) {

  /** The widths of the levels, from the top. Each is a multiple of the next. */
  static final List<Duration> WIDTHS =
      List.of(
          Duration.ofHours(1),
          Duration.ofMinutes(5),
          Duration.ofMinutes(1),
          Duration.ofSeconds(10));

  /** Charged per slice, because a scan of a few rows is as fast as a slice of them. */
  private static final int OVERHEAD_BYTES = 256;

  public TimeSlice {
    tables = List.copyOf(tables);
    parts = List.copyOf(parts);
  }

  boolean isSummed() {
    return !tables.isEmpty();
  }

  long ownBytes() {
    return OVERHEAD_BYTES + tables.stream().mapToLong(SliceTable::sizeBytes).sum();
  }

  /** The approximate memory of this slice and its parts. */
  long sizeBytes() {
    return ownBytes() + parts.stream().mapToLong(TimeSlice::sizeBytes).sum();
  }

  /** Returns a slice that has a summary at every level. */
  <S> TimeSlice summed(Summaries<S> summaries) {
    if (isSummed()) {
      return this;
    }
    List<TimeSlice> finer = parts.stream().map(part -> part.summed(summaries)).toList();
    if (finer.size() == 1) {
      return with(finer.getFirst().tables, finer);
    }
    S sum = summaries.create();
    finer.forEach(part -> summaries.decode(part.tables, sum));
    return with(summaries.encodeWide(sum), finer);
  }

  /** The sum of some slices, which become its parts. */
  static TimeSlice sum(List<TimeSlice> parts, Summaries<?> summaries) {
    return new TimeSlice(
            parts.stream().mapToLong(TimeSlice::firstUnixNanos).min().orElseThrow(),
            parts.stream().mapToLong(TimeSlice::lastUnixNanos).max().orElseThrow(),
            parts.stream().mapToLong(TimeSlice::rowCount).sum(),
            List.of(),
            parts,
            0)
        .summed(summaries);
  }

  /** Returns a slice of the same rows with other tables, and without parts. */
  public TimeSlice leaf(List<SliceTable> newTables) {
    return with(newTables, List.of());
  }

  /** Whether the slice lies within one interval of a width, counted from the epoch. */
  boolean fits(long widthNanos) {
    return Math.floorDiv(firstUnixNanos, widthNanos) == Math.floorDiv(lastUnixNanos, widthNanos);
  }

  /** The slices without parts, oldest first. */
  Stream<TimeSlice> leaves() {
    return parts.isEmpty() ? Stream.of(this) : parts.stream().flatMap(TimeSlice::leaves);
  }

  /** Replaces the tables of some {@link #leaves}. The slices above them must be summed again. */
  TimeSlice edit(Function<TimeSlice, Optional<List<SliceTable>>> editor) {
    if (parts.isEmpty()) {
      return editor.apply(this).map(changed -> with(changed, parts)).orElse(this);
    }
    List<TimeSlice> edited = parts.stream().map(part -> part.edit(editor)).toList();
    return edited.equals(parts) ? this : with(List.of(), edited);
  }

  /** Returns a copy whose tables are in memory. */
  TimeSlice load() {
    return with(
        tables.stream().map(SliceTable::load).toList(),
        parts.stream().map(TimeSlice::load).toList());
  }

  TimeSlice with(List<SliceTable> newTables, List<TimeSlice> newParts) {
    return new TimeSlice(firstUnixNanos, lastUnixNanos, rowCount, newTables, newParts, updatedAt);
  }
}
