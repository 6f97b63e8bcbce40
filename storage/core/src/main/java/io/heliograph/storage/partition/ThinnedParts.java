package io.heliograph.storage.partition;

import io.heliograph.storage.budget.ThinnedRange;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.partition.format.Thinned;
import java.util.List;
import java.util.Optional;

/**
 * The facts about thinning that readers need from a partition's manifest. Immutable.
 *
 * @param range the times of the removed rows; empty if the partition is not thinned
 * @param localNames the frozen rollups in the partition's directory; none for a stub
 * @param localBytes their size
 */
record ThinnedParts(
    Optional<ThinnedRange> range,
    long removedRows,
    long editOffset,
    List<String> localNames,
    long localBytes) {

  static final ThinnedParts NONE = new ThinnedParts(Optional.empty(), 0, 0, List.of(), 0);

  private static final String PREFIX = Thinned.ROLLUPS + "/";

  static ThinnedParts of(PartitionManifest manifest) {
    return manifest.thinned().map(thinned -> of(manifest, thinned)).orElse(NONE);
  }

  private static ThinnedParts of(PartitionManifest manifest, Thinned thinned) {
    List<PartitionManifest.FileEntry> files =
        manifest.files().stream().filter(file -> file.name().startsWith(PREFIX)).toList();
    return new ThinnedParts(
        Optional.of(
            new ThinnedRange(
                manifest.signal(), thinned.firstUnixNanos(), thinned.lastUnixNanos(), false)),
        thinned.removedRows(),
        thinned.editOffset(),
        files.stream().map(file -> file.name().substring(PREFIX.length())).toList(),
        files.stream().mapToLong(PartitionManifest.FileEntry::sizeBytes).sum());
  }
}
