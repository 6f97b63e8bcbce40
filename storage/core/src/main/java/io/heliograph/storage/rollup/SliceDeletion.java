package io.heliograph.storage.rollup;

import io.heliograph.exceptions.ExceptionAttributes;
import java.util.Set;

/** A deletion, as it applies to one slice of a frozen rollup. Confined to one thread. */
public final class SliceDeletion {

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

  private final FrozenDeletion deletion;
  private final long firstUnixNanos;
  private final long lastUnixNanos;

  /**
   * Another kind's summaries of one hour. Read-only.
   *
   * @param stored as it was before the deletion
   * @param deleted that of the deleted rows which thinning had kept
   */
  public record Hour<S>(S stored, S deleted) {}

  SliceDeletion(FrozenDeletion deletion, long firstUnixNanos, long lastUnixNanos) {
    this.deletion = deletion;
    this.firstUnixNanos = firstUnixNanos;
    this.lastUnixNanos = lastUnixNanos;
  }

  /** The same deletion, for an entry that has its own bounds of row times, both inclusive. */
  public SliceDeletion between(long first, long last) {
    return new SliceDeletion(deletion, first, last);
  }

  /** Whether the deletion selects every row of an entry. */
  public boolean removes(SummaryEntry entry) {
    return deletion.range().contains(firstUnixNanos)
        && deletion.range().contains(lastUnixNanos)
        && deletion.filter().matchesAll(entry);
  }

  /**
   * Whether the deletion may select rows of an entry because of a text, which must then be masked.
   *
   * @param sources the names of the fields that the text can come from
   */
  public boolean finds(SummaryEntry entry, Set<String> sources, String text) {
    return !text.isEmpty()
        && !text.equals(MASK)
        && deletion.range().meets(firstUnixNanos, lastUnixNanos)
        && deletion.filter().finds(entry, sources, text);
  }

  /** Returns {@link #MASK} if the deletion {@link #finds} a text, and otherwise the text. */
  public String masked(SummaryEntry entry, Set<String> sources, String text) {
    return finds(entry, sources, text) ? MASK : text;
  }

  /** Reads the slice's hour in a kind that refers to this one. Empty summaries if it is missing. */
  public <S> Hour<S> hourOf(RollupKind<S> kind) {
    return deletion.hour(kind, firstUnixNanos);
  }
}
