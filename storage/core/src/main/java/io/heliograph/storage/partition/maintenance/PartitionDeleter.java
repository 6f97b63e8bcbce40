package io.heliograph.storage.partition.maintenance;

import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.storage.partition.PartitionFiles;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.partition.format.Thinned;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Writes a copy of a sealed partition without the rows of a deletion, and with its frozen rollups
 * edited. {@link SealedPartition#replaceByRewritten} installs the copy. Confined to one thread at a
 * time.
 *
 * @param belowOffset the offset of the deletion's frame. No page spans it, because compaction waits
 *     for deletions
 */
public record PartitionDeleter(
    PageEdit edit, long belowOffset, FrozenEditor frozen, InstantSource clock) {

  /**
   * Whether {@link #rewrite} would write a copy.
   *
   * @param progress runs before each page, and may throw to cancel the search
   */
  public boolean changes(PartitionReader partition, Runnable progress) {
    return PartitionRewriter.hasRows(partition, edit, belowOffset, progress)
        || rollups(new PageEdits(partition, edit)).hasChanges();
  }

  /** Whether thinning has removed rows of a partition in the deletion's range. */
  public boolean meetsThinnedRows(PartitionReader partition) {
    return partition.thinnedIn(edit.minTimeUnixNanos(), edit.maxTimeUnixNanos()).isPresent();
  }

  private FrozenEditor.Result rollups(PageEdits edits) {
    PartitionReader partition = edits.partition();
    return meetsThinnedRows(partition) || (partition.isThinned() && edits.deletedRows() > 0)
        ? frozen.edit(edits)
        : FrozenEditor.Result.EMPTY;
  }

  /**
   * Returns the number of deleted rows; empty if no copy was written.
   *
   * @param old a local partition, which must stay open during the call
   * @param target the directory of the partition or stub to replace
   * @throws io.heliograph.base.file.CorruptFileException if the old partition is corrupt
   */
  public OptionalLong rewrite(SealedPartition old, Path target) {
    PageEdits edits = PageEdits.of(old.reader(), edit, belowOffset, () -> {});
    FrozenEditor.Result rollups = rollups(edits);
    if (edits.deletedRows() == 0 && !rollups.hasChanges()) {
      return OptionalLong.empty();
    }
    PartitionManifest manifest = old.manifest();
    PartitionRewriter.write(
        old.reader(),
        PartitionFiles.rewritten(target),
        edits.pages(),
        edits::write,
        partition -> {
          write(rollups, partition.directory().resolve(Thinned.ROLLUPS));
          return PartitionSealer.seal(
              partition,
              manifest.signal(),
              manifest.tenant(),
              manifest.thinned().map(thinned -> thinned.editedAt(belowOffset)),
              UnixNanos.of(clock.instant()));
        });
    return OptionalLong.of(edits.deletedRows());
  }

  private static void write(FrozenEditor.Result rollups, Path directory) {
    try {
      for (Map.Entry<String, FrozenEditor.Writer> file : rollups.files().entrySet()) {
        file.getValue().write(directory.resolve(file.getKey()));
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write frozen rollups: " + directory, e);
    }
  }
}
