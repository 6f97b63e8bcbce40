package io.heliograph.archive;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.storage.remote.SealedUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * A unit as this server has it. Immutable.
 *
 * @param commitKey under which it is uploaded in this timeline
 */
record LocalUnit(ArchivedStore store, SealedUnit unit, String commitKey) {

  /** The sealed units of all stores, now. */
  static List<LocalUnit> all(ArchiveSetup setup) {
    List<LocalUnit> all = new ArrayList<>();
    for (ArchivedStore store : setup.server().stores()) {
      for (SealedUnit unit : store.units().sealed()) {
        all.add(
            new LocalUnit(
                store,
                unit,
                ArchiveKeys.unitCommit(setup.timeline().number(), store.name(), unit)));
      }
    }
    return all;
  }

  boolean isEvicted() {
    return unit.remote().isPresent();
  }

  /** What the keys of all its revisions begin with. */
  String revisions() {
    return commitKey.substring(0, commitKey.lastIndexOf('/') + 1);
  }

  /**
   * Whether frames that belong into it are missing or were set aside; or later ones are missing
   * that other servers have, and among which a deletion may be.
   */
  boolean hasGap(ArchiveSetup setup) {
    boolean isShared = setup.server().isShared();
    return setup
        .ownGaps(store)
        .filter(gap -> gap.toOffset() > unit.startOffset())
        .anyMatch(gap ->
            gap.fromOffset() < unit.endOffset()
                || (isShared && gap.reason() != LogEntry.GapReason.SET_ASIDE));
  }
}
