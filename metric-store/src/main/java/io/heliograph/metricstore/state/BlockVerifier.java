package io.heliograph.metricstore.state;

import io.heliograph.base.file.StorageException;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.metricstore.manifest.ManifestFile;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.storage.remote.RemoteObjects;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Verifies a store that no process has open. Reads the manifest and every byte of the listed
 * blocks, and reports each corrupt or quarantined file on one line. For an evicted block, only the
 * stub is read. Changes nothing.
 */
public final class BlockVerifier {

  private BlockVerifier() {}

  /**
   * Verifies a metric store.
   *
   * @param directory the store's directory; nothing is read if it does not exist
   * @param corruption receives each corruption, with file and offset
   * @return the number of blocks checked
   */
  public static int verify(Path directory, Consumer<String> corruption) {
    List<BlockEntry> blocks = List.of();
    try {
      blocks = new ManifestFile(directory).read().blocks();
    } catch (StorageException e) {
      corruption.accept(String.valueOf(e.getMessage()));
    }
    blocks.forEach(block -> verify(directory, block, corruption));
    return blocks.size();
  }

  private static void verify(Path directory, BlockEntry entry, Consumer<String> corruption) {
    if (entry.isCorrupt()) {
      Path file = BlockFiles.pathOf(directory, entry);
      corruption.accept("corrupt block quarantined: " + file);
      return;
    }
    try {
      BlockReader block = OpenBlock.open(directory, entry, RemoteObjects.NONE, new PageCache(0));
      try {
        if (block.remote().isEmpty()) {
          block.verify();
        }
      } finally {
        block.release();
      }
    } catch (StorageException e) {
      corruption.accept(String.valueOf(e.getMessage()));
    }
  }
}
