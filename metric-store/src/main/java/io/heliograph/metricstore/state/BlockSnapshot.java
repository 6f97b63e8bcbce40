package io.heliograph.metricstore.state;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StoreSnapshot;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.metricstore.manifest.ManifestFile;
import io.heliograph.storage.TenantDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;

/**
 * A snapshot of a metric store: a manifest and the blocks that it lists. It needs no lock, because
 * a block only ever changes into its stub and names are never reused. If compaction deletes a block
 * before it is linked, the next attempt uses the newer manifest and links only the new blocks.
 */
final class BlockSnapshot implements StoreSnapshot {

  private final Path directory;
  private final FileLinks links;
  private final Inventory inventory;
  private final Set<Path> linked = new HashSet<>();
  private final Set<Path> listed = new HashSet<>();

  BlockSnapshot(Path directory, FileLinks links, Inventory inventory) {
    this.inventory = inventory;
    this.directory = directory;
    this.links = links;
  }

  @Override
  public void prepare() throws IOException {
    inventory.checkFitToCopy(directory);
    listed.clear();
    links.linkIfPresent(new ManifestFile(directory).path());
    for (BlockEntry entry : new ManifestFile(links.linkOf(directory)).read().blocks()) {
      Path block = BlockFiles.pathOf(directory, entry);
      if (entry.isCorrupt()) {
        throw new CorruptFileException(block, 0, "corrupt block quarantined");
      }
      listed.add(block);
      if (linked.contains(block) && Files.exists(block) && !links.isCurrent(block)) {
        // A stub has replaced the block, and this manifest may rely on that.
        linked.remove(block);
      }
      if (!linked.contains(block) && links.linkIfPresent(block)) {
        linked.add(block);
      }
    }
    for (Path block : listed) {
      if (!linked.contains(block)) {
        throw new NoSuchFileException(block.toString());
      }
    }
  }

  @Override
  public void finish() throws IOException {
    for (Path block : linked) {
      if (!listed.contains(block)) {
        links.discard(block);
      }
    }
    // Every tenant in the manifest has a directory, even if it has no blocks.
    for (Path tenant : TenantDirectory.all(directory)) {
      Files.createDirectories(links.linkOf(tenant));
    }
  }
}
