package io.heliograph.documentstore;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Decides which versions of a document its deletions have erased.
 *
 * <p>The store hides these versions at once, and its next commit replaces their JSON. Their
 * numbers, request IDs and teams stay. A retried change is therefore still recognized and does not
 * bring the document back, and a deletion still has an owner.
 */
final class DeletedHistory {

  /**
   * A deletion only ends the effect of these kinds. The retention delay reads the earlier versions
   * of rules and kept traces, and the timelines of incidents read those of silences.
   */
  private static final Set<String> ENDED_KINDS =
      Set.of("retention-rule", "kept-trace", "alert-silence");

  private static final long ENDED_NANOS = Duration.ofDays(30).toNanos();

  private DeletedHistory() {}

  /** The number of erased versions at the start of a history, which is oldest first. */
  static int erasedCount(List<StoredVersion> history, long logUnixNanos) {
    for (int i = history.size() - 1; i > 0; i--) {
      if (erases(history.get(i).version(), logUnixNanos)) {
        return i;
      }
    }
    return 0;
  }

  /** Whether a version is a deletion that has erased the versions before it. */
  static boolean erases(DocumentVersion version, long logUnixNanos) {
    return version.isDeleted()
        && (!ENDED_KINDS.contains(version.key().kind())
            || logUnixNanos - version.changedUnixNanos() >= ENDED_NANOS);
  }
}
