package io.heliograph.storage.partition.maintenance;

import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.storage.partition.LivePartition;
import io.heliograph.storage.partition.PartitionFiles;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.partition.format.Thinned;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Writes a copy of a sealed partition without the rows that a decision removes, and with the
 * rollups of all its original rows. Confined to one thread.
 *
 * @param rewritesMax after this many rewrites, a partition can only lose all its rows
 * @param progress runs periodically, and may throw to cancel
 */
public record PartitionThinner(
    ThinningEdit edit,
    int rewritesMax,
    RollupFreezer freezer,
    InstantSource clock,
    Runnable progress) {

  /**
   * Returns the directory of the sealed copy, which startup deletes unless it is {@linkplain
   * PartitionFiles#offer offered}; empty if the partition stays as it is.
   *
   * @param partition local or evicted; the caller has retained its reader
   * @throws io.heliograph.base.file.CorruptFileException if it is corrupt or unreadable
   */
  public Optional<Path> thin(SealedPartition partition) throws IOException {
    if (!partition.reader().isEvicted()) {
      return thin(partition, partition);
    }
    if (!PartitionRewriter.hasRows(partition.reader(), edit, Long.MAX_VALUE, progress)) {
      return Optional.empty();
    }
    try (FetchedPartition fetched = FetchedPartition.of(partition, progress)) {
      SealedPartition copy = fetched.open();
      try {
        return thin(partition, copy);
      } finally {
        copy.close();
      }
    }
  }

  /**
   * @param source the partition itself, or a local copy of it
   */
  private Optional<Path> thin(SealedPartition partition, SealedPartition source)
      throws IOException {
    PageEdits edits = PageEdits.of(source.reader(), edit, Long.MAX_VALUE, progress);
    PartitionManifest old = source.manifest();
    int rewrites = old.thinned().map(Thinned::rewrites).orElse(0);
    if (edits.deletedRows() == 0
        || (rewrites >= rewritesMax && edits.deletedRows() < old.state().rows())) {
      return Optional.empty();
    }
    Path directory = PartitionFiles.scratch(partition.reader().directory(), "thinned");
    try {
      PartitionRewriter.write(
          source.reader(),
          directory,
          edits.pages(),
          target -> writeKept(edits, target),
          target -> {
            writeRollups(partition, source.reader(), directory.resolve(Thinned.ROLLUPS));
            return PartitionSealer.seal(
                target,
                old.signal(),
                old.tenant(),
                Optional.of(thinned(old, edits.deletedRows())),
                UnixNanos.of(clock.instant()));
          });
      progress.run();
      return Optional.of(directory);
    } catch (RuntimeException e) {
      PartitionFiles.deleteAfter(e, directory);
      throw e;
    }
  }

  private void writeKept(PageEdits edits, LivePartition target) {
    try (PageMerger merger = edit.merger(target.sink())) {
      edits.forEachKept((page, kept) -> {
        progress.run();
        merger.add(page, kept);
      });
      merger.flush();
    }
  }

  private void writeRollups(SealedPartition partition, PartitionReader source, Path directory) {
    try {
      Files.createDirectory(directory);
      if (!source.isThinned()) {
        freezer.freeze(partition, directory, progress);
      }
      for (String name : source.frozenNames()) {
        try (ReadableFile file = source.openFrozen(name)) {
          DurableFiles.copyAtomically(file, directory.resolve(name));
        }
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write frozen rollups: " + directory, e);
    }
  }

  private Thinned thinned(PartitionManifest old, long removedRows) {
    Thinned added =
        new Thinned(
            1,
            removedRows,
            Math.max(edit.minTimeUnixNanos(), old.state().minTimeUnixNanos()),
            Math.min(edit.maxTimeUnixNanos(), old.state().maxTimeUnixNanos()));
    return old.thinned().map(added::plus).orElse(added);
  }
}
