package io.heliograph.storage.rollup;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the merged rollups of one tenant and kind valid.
 *
 * <p>A group can change every minute: it gains partitions, retention drops them, and late spans
 * change their calls. Its stale file is deleted at once, because it may have deleted text. It is
 * written again at most once per period, which bounds the cost. Confined to one thread at a time.
 */
final class MergedRollups {

  static final Duration PERIOD = Duration.ofMinutes(5);

  /** Matches no group. */
  private static final Coverage UNKNOWN = new Coverage(-1, -1, 0);

  /**
   * A member may never get a rollup, so a failed merge waits for this many periods, or a change.
   */
  private static final int RETRY_PERIODS = 12;

  private record Attempt(Coverage coverage, long period, boolean isFailed) {
    boolean delays(Coverage next, long now) {
      return Math.abs(now - period) < (isFailed && coverage.equals(next) ? RETRY_PERIODS : 1);
    }
  }

  /** The coverage of each group's file; empty if it has none. */
  private final Map<Path, Optional<Coverage>> stored = new HashMap<>();

  private final Map<Path, Attempt> attempts = new HashMap<>();

  /** Deletes the files that do not match their groups, and those of former groups. */
  void deleteStale(RollupView<?> view, List<MergeGroup> groups) throws IOException {
    RollupDirectory<?> files = view.files();
    Map<Path, MergeGroup> byPath = Maps.uniqueIndex(groups, group -> group.path(files));
    byPath.keySet().forEach(path -> stored.computeIfAbsent(path, files::coverage));
    for (Map.Entry<Path, Optional<Coverage>> file : stored.entrySet()) {
      MergeGroup group = byPath.get(file.getKey());
      if (file.getValue()
          .filter(merged -> group == null || !group.matches(merged, view))
          .isPresent()) {
        files.delete(file.getKey());
        file.setValue(Optional.empty());
      }
    }
    stored.keySet().retainAll(byPath.keySet());
    attempts.keySet().retainAll(byPath.keySet());
  }

  /** Merges a group if it has changed and is due, and returns whether that took any work. */
  boolean merge(RollupView<?> view, MergeGroup group, long period) throws IOException {
    Path path = group.path(view.files());
    Optional<Coverage> wanted = Optional.of(group.coverage(view));
    Attempt last = attempts.get(path);
    if (wanted.equals(stored.get(path)) || (last != null && last.delays(wanted.get(), period))) {
      return false;
    }
    // If the write throws, the file may exist all the same, and must be deleted when it is stale.
    stored.put(path, Optional.of(UNKNOWN));
    boolean isWritten = new RollupMerge<>(view, group).write(wanted.get());
    stored.put(path, isWritten ? wanted : view.files().coverage(path));
    attempts.put(path, new Attempt(wanted.get(), period, !isWritten));
    return true;
  }

  /** Makes the next update look at a file again, after it was found to be corrupt. */
  boolean forget(Path path) {
    attempts.remove(path);
    return stored.remove(path) != null;
  }
}
