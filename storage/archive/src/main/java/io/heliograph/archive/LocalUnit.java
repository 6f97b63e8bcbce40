package io.heliograph.archive;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.storage.remote.SealedUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * A unit in one of this server's stores. Immutable.
 *
 * @param commitKey the key of its commit in this timeline
 */
record LocalUnit(ArchivedStore store, SealedUnit unit, String commitKey) {

  /** The current sealed units of all stores. */
  static List<LocalUnit> all(ArchiveContext context) {
    List<LocalUnit> all = new ArrayList<>();
    for (ArchivedStore store : context.server().stores()) {
      for (SealedUnit unit : store.units().sealed()) {
        all.add(
            new LocalUnit(
                store,
                unit,
                ArchiveKeys.unitCommit(context.timeline().number(), store.name(), unit)));
      }
    }
    return all;
  }

  boolean isEvicted() {
    return unit.remote().isPresent();
  }

  /** The key prefix of all revisions of the unit. */
  String revisions() {
    return commitKey.substring(0, commitKey.lastIndexOf('/') + 1);
  }

  /**
   * Whether frames of this unit are missing or dead-lettered, or the store lacks later frames that
   * other servers have and that may include a deletion.
   */
  boolean hasGap(ArchiveContext context) {
    boolean isShared = context.server().isShared();
    return context
        .ownGaps(store)
        .filter(gap -> gap.toOffset() > unit.startOffset())
        .anyMatch(gap ->
            gap.fromOffset() < unit.endOffset()
                || (isShared && gap.reason() != LogEntry.GapReason.DEAD_LETTERED));
  }
}
