package io.heliograph.metricstore.state;

import io.heliograph.metricstore.block.BlockKind;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.block.BlockSummary;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.metricstore.manifest.FrameRange;
import io.heliograph.metricstore.manifest.TenantDay;
import io.heliograph.storage.TenantDirectory;
import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.remote.RemoteObjects;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A block that is served. If it is evicted, the reader's may be another server's copy: then the
 * entry's sequence counts, and its size for retention.
 */
public record HeldBlock(BlockEntry entry, BlockReader reader) {

  /**
   * Opens a block that the manifest names.
   *
   * @throws CorruptFileException if the file isn't there or isn't the one that was named
   */
  static BlockReader open(Path directory, BlockEntry entry, RemoteObjects objects) {
    BlockReader reader = openAny(directory, entry, objects);
    if (reader.remote().isPresent() ? isCopy(reader.summary(), entry) : isNamed(reader, entry)) {
      return reader;
    }
    reader.release();
    throw new CorruptFileException(reader.path(), 0, "header (expected: as in the manifest)");
  }

  private static boolean isNamed(BlockReader reader, BlockEntry entry) {
    HeldBlock found =
        of(entry.tenant(), entry.file(), reader, entry.frames())
            .of(entry.generation(), entry.rank());
    return found.entry.clean(entry.cleanSequence()).equals(entry);
  }

  /** Whether a sealed block can be a copy of an entry's, or what deletions have left of one. */
  static boolean isCopy(BlockSummary copy, BlockEntry entry) {
    long least = copy.leastTimeUnixNanos();
    long greatest = copy.greatestTimeUnixNanos();
    return entry.kind() == BlockKind.SEALED
        && (copy.pointCount() == entry.pointCount()
            ? least == entry.leastTimeUnixNanos() && greatest == entry.greatestTimeUnixNanos()
            : copy.pointCount() < entry.pointCount()
                && least >= entry.leastTimeUnixNanos()
                && greatest <= entry.greatestTimeUnixNanos());
  }

  /** Opens the file of a block even if its header isn't the one that the manifest names. */
  static BlockReader openAny(Path directory, BlockEntry entry, RemoteObjects objects) {
    Path path = TenantDirectory.of(directory, entry.tenant()).resolve(entry.fileName());
    if (!Files.exists(path)) {
      throw new CorruptFileException(path, 0, "file: missing (expected: what the manifest names)");
    }
    return BlockReader.open(path, objects);
  }

  /** A sealed block. */
  static HeldBlock of(String tenant, long file, BlockReader reader, FrameRange frames) {
    BlockSummary summary = reader.summary();
    BlockEntry entry =
        new BlockEntry(
            tenant,
            summary.kind(),
            file,
            0,
            0,
            frames,
            summary.leastTimeUnixNanos(),
            summary.greatestTimeUnixNanos(),
            summary.sequence(),
            summary.sizeBytes(),
            summary.pointCount(),
            summary.sequence(),
            false);
    return new HeldBlock(entry, reader);
  }

  /** The same block as an increment of a generation, or as a slice with generation 0. */
  HeldBlock of(long generation, int rank) {
    return new HeldBlock(entry.of(generation, rank), reader);
  }

  /** The same block, in which deletions up to this one needn't be looked for. */
  HeldBlock clean(long sequenceOfDeletion) {
    return new HeldBlock(entry.clean(sequenceOfDeletion), reader);
  }

  /** The same block, whose entry has what is left of it if its object lacks deleted points. */
  HeldBlock asInItsObject() {
    BlockSummary copy = reader.summary();
    return copy.pointCount() < entry.pointCount() ? new HeldBlock(entry.of(copy), reader) : this;
  }

  /** Whether reading it may wait for the network. */
  public boolean isEvicted() {
    return reader.remote().isPresent();
  }

  /** The day of a sealed block's points. */
  TenantDay day() {
    return new TenantDay(entry.tenant(), Windows.dayOf(entry.leastTimeUnixNanos()));
  }

  /** Lets go of a block that no manifest names any more; the file goes with its last reader. */
  void discard() {
    reader.deleteWhenClosed();
    reader.release();
  }
}
