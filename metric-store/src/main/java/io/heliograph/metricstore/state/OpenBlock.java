package io.heliograph.metricstore.state;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.metricstore.block.BlockKind;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.block.BlockSummary;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.metricstore.manifest.FrameRange;
import io.heliograph.metricstore.manifest.TenantDay;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.storage.remote.RemoteObjects;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A block that the store serves. If it is evicted, the reader may read another server's copy. The
 * entry's sequence number, and its size for retention, then take precedence.
 */
public record OpenBlock(BlockEntry entry, BlockReader reader) {

  /**
   * Opens a block listed in the manifest.
   *
   * @throws CorruptFileException if the file is missing or does not match the entry
   */
  static BlockReader open(
      Path directory, BlockEntry entry, RemoteObjects objects, PageCache cache) {
    BlockReader reader = openAny(directory, entry, objects, cache);
    if (reader.remote().isPresent()
        ? isCopy(reader.summary(), entry)
        : matchesEntry(reader.summary(), entry)) {
      return reader;
    }
    reader.release();
    throw new CorruptFileException(reader.path(), 0, "header does not match the manifest");
  }

  /** Ignores the size, which changes if a block is converted after it has been restored. */
  private static boolean matchesEntry(BlockSummary found, BlockEntry entry) {
    return found.kind() == entry.kind()
        && found.sequence() == entry.sequence()
        && found.pointCount() == entry.pointCount()
        && found.leastTimeUnixNanos() == entry.leastTimeUnixNanos()
        && found.greatestTimeUnixNanos() == entry.greatestTimeUnixNanos();
  }

  /** Whether a sealed block can be a copy of an entry's block, possibly without deleted points. */
  static boolean isCopy(BlockSummary copy, BlockEntry entry) {
    long minTime = copy.leastTimeUnixNanos();
    long maxTime = copy.greatestTimeUnixNanos();
    return entry.kind() == BlockKind.SEALED
        && (copy.pointCount() == entry.pointCount()
            ? minTime == entry.leastTimeUnixNanos() && maxTime == entry.greatestTimeUnixNanos()
            : copy.pointCount() < entry.pointCount()
                && minTime >= entry.leastTimeUnixNanos()
                && maxTime <= entry.greatestTimeUnixNanos());
  }

  /** Opens a block file even if its header does not match the manifest. */
  static BlockReader openAny(
      Path directory, BlockEntry entry, RemoteObjects objects, PageCache cache) {
    Path path = BlockFiles.pathOf(directory, entry);
    if (Files.notExists(path)) {
      throw new CorruptFileException(path, 0, "file is listed in the manifest but missing");
    }
    return BlockReader.open(path, objects, cache);
  }

  /** Creates an entry from the block's summary, with generation and rank 0. */
  static OpenBlock of(String tenant, long file, BlockReader reader, FrameRange frames) {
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
    return new OpenBlock(entry, reader);
  }

  /** Returns the block as an increment of a generation, or as a slice with generation 0. */
  OpenBlock of(long generation, int rank) {
    return new OpenBlock(entry.of(generation, rank), reader);
  }

  /** Returns a copy to which deletions up to this sequence number need not be applied. */
  OpenBlock clean(long sequenceOfDeletion) {
    return new OpenBlock(entry.clean(sequenceOfDeletion), reader);
  }

  /** Updates the entry to match the object, if deletions have removed points from the object. */
  OpenBlock syncedWithObject() {
    BlockSummary copy = reader.summary();
    return copy.pointCount() < entry.pointCount() ? new OpenBlock(entry.of(copy), reader) : this;
  }

  /** Whether reading it may wait for the network. */
  public boolean isEvicted() {
    return reader.remote().isPresent();
  }

  /** The day of a sealed block's points. */
  TenantDay day() {
    return new TenantDay(entry.tenant(), Windows.dayOf(entry.leastTimeUnixNanos()));
  }

  /** Releases a block that the manifest no longer lists. The last reader deletes the file. */
  void discard() {
    reader.deleteWhenClosed();
    reader.release();
  }
}
