package io.heliograph.storage.rollup;

import io.heliograph.exceptions.ExceptionAttributes;
import io.heliograph.storage.search.TimeRange;
import java.util.Set;

/** A deletion, as it applies to one slice of a frozen rollup. Confined to one thread. */
public record SliceDeletion(
    EntryFilter filter, TimeRange range, Hours hours, long firstUnixNanos, long lastUnixNanos) {

  /** Replaces a text whose counts stay. */
  public static final String MASK = "(deleted)";

  /** The fields that repeat each other's text in a log record or in the record of an exception. */
  public static final Set<String> MESSAGE_FIELDS =
      Set.of(
          "body",
          "event_name",
          "status_message",
          ExceptionAttributes.TYPE,
          ExceptionAttributes.MESSAGE,
          ExceptionAttributes.STACK_TRACE);

  /**
   * Another kind's summaries of one hour. Read-only.
   *
   * @param stored as it was before the deletion
   * @param deleted that of the deleted rows which thinning had kept
   */
  public record Hour<S>(S stored, S deleted) {}

  /** Reads the hours of the partition's frozen rollups. */
  public interface Hours {
    <S> Hour<S> at(RollupKind<S> kind, long unixNanos);
  }

  /** The same deletion, for an entry that has its own bounds of row times, both inclusive. */
  public SliceDeletion between(long first, long last) {
    return new SliceDeletion(filter, range, hours, first, last);
  }

  /** Whether the deletion selects every row of an entry. */
  public boolean removes(SummaryEntry entry) {
    return range.contains(firstUnixNanos)
        && range.contains(lastUnixNanos)
        && filter.matchesAll(entry);
  }

  /**
   * Whether the deletion may select rows of an entry because of a text, which must then be masked.
   *
   * @param sources the names of the fields that the text can come from
   */
  public boolean finds(SummaryEntry entry, Set<String> sources, String text) {
    return !text.isEmpty()
        && !text.equals(MASK)
        && range.meets(firstUnixNanos, lastUnixNanos)
        && filter.finds(entry, sources, text);
  }

  /** Returns {@link #MASK} if the deletion {@link #finds} a text, and otherwise the text. */
  public String masked(SummaryEntry entry, Set<String> sources, String text) {
    return finds(entry, sources, text) ? MASK : text;
  }

  /** Reads the slice's hour in a kind that refers to this one. Empty summaries if it is missing. */
  public <S> Hour<S> hourOf(RollupKind<S> kind) {
    return hours.at(kind, firstUnixNanos);
  }
}
