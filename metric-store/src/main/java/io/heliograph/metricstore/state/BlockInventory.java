package io.heliograph.metricstore.state;

import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.inventory.Content;
import io.heliograph.base.inventory.Entry;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.inventory.Revision;
import io.heliograph.metricstore.block.BlockKind;
import io.heliograph.metricstore.block.UnlistedBlocks;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.metricstore.manifest.Manifest;
import io.heliograph.metricstore.manifest.ManifestFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Publishes manifests, and keeps the inventory and the marks of unlisted blocks in step with them.
 * Guarded by the catalog's commit lock.
 */
final class BlockInventory {

  private final Path directory;
  private final ManifestFile file;
  private final Inventory inventory;

  /** The paths of the blocks in the published manifest, by file number. */
  private Map<Long, Path> listed = Map.of();

  BlockInventory(Path directory, Inventory inventory) {
    this.directory = directory;
    this.file = new ManifestFile(directory);
    this.inventory = inventory;
  }

  /** None of these numbers decreases, and nearly every commit raises one. */
  static Entry entryOf(Path file, Manifest manifest) {
    long offset = manifest.log().positions().getOrDefault(0, 0L);
    Revision revision =
        new Revision(offset, manifest.numbers().file() + manifest.numbers().sequence());
    return Entry.manifest(file, revision, offset, manifest.log().unixNanos());
  }

  /** Records a manifest that was just read, and the blocks that were opened. */
  void opened(Manifest manifest, Map<Tenant, TenantView> views) {
    listed = pathsOf(views);
    Set<Path> paths = Set.copyOf(listed.values());
    // An older inventory may have blocks that were merged since.
    inventory.forget(
        inventory.entries().stream()
            .filter(entry -> entry.role() == Entry.Role.DATA && !paths.contains(entry.path()))
            .map(Entry::path)
            .toList());
    if (Files.exists(file.path())) {
      inventory.expectManifest(entryOf(file.path(), manifest), () -> {});
    }
    views.forEach(this::expect);
  }

  /** Publishes the manifest that lists the blocks of these views. */
  void publish(Manifest manifest, Map<Tenant, TenantView> views) {
    Map<Long, Path> next = pathsOf(views);
    MapDifference<Long, Path> change = Maps.difference(listed, next);
    try {
      UnlistedBlocks.mark(change.entriesOnlyOnLeft().values());
      inventory.forget(change.entriesOnlyOnLeft().values());
      inventory.expectManifest(entryOf(file.path(), manifest), () -> file.publish(manifest));
      listed = next;
      for (Path added : change.entriesOnlyOnRight().values()) {
        UnlistedBlocks.unmark(added);
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot update the metric blocks in " + directory, e);
    }
    views.forEach(this::expect);
    inventory.save();
  }

  private static Map<Long, Path> pathsOf(Map<Tenant, TenantView> views) {
    Map<Long, Path> paths = new HashMap<>();
    views.forEach((tenant, view) ->
        view.entries()
            .forEach(entry -> paths.put(entry.file(), BlockCatalog.path(tenant, entry.file()))));
    return paths;
  }

  private void expect(Tenant tenant, TenantView view) {
    view.blocks()
        .forEach(block -> {
          BlockEntry entry = block.entry();
          Content content =
              new Content(
                  tenant.name(),
                  entry.leastTimeUnixNanos(),
                  entry.greatestTimeUnixNanos(),
                  entry.greatestTimeUnixNanos(),
                  entry.kind() == BlockKind.SEALED ? BlockUnits.nameOf(block) : "",
                  block.reader().summary().pointCount());
          Path path = BlockCatalog.path(tenant, entry.file());
          inventory.expect(
              Entry.data(path, Revision.of(entry.sequence()), entry.frames().to(), content));
        });
  }
}
