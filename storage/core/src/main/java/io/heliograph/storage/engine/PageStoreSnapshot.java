package io.heliograph.storage.engine;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.StoreSnapshot;
import io.heliograph.storage.TenantDirectory;
import io.heliograph.storage.engine.directory.StoreManifest;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.engine.lane.LaneFailedException;
import io.heliograph.storage.engine.stripe.Stripe;
import io.heliograph.storage.partition.PartitionLinks;
import io.heliograph.storage.partition.format.PartitionId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A file snapshot of a page store. Sealed partitions, which are nearly all of the files, are linked
 * in advance. The consumer thread only checks that they are unchanged and links the rest. It does
 * not wait for a partition that is being sealed or rewritten.
 */
final class PageStoreSnapshot implements StoreSnapshot {

  private final PageStore<?> store;
  private final Path directory;
  private final FileLinks links;

  /** Partitions that may have links. */
  private final Set<Path> linked = new HashSet<>();

  /** The partitions that the store had at the moment of the snapshot. */
  private final Set<Path> captured = new HashSet<>();

  private final List<Path> unsealed = new ArrayList<>();

  PageStoreSnapshot(PageStore<?> store, Path directory, FileLinks links) {
    this.store = store;
    this.directory = directory;
    this.links = links;
  }

  @Override
  public void prepare() throws IOException {
    store.inventory().checkFitToCopy(directory);
    for (Path tenant : TenantDirectory.all(directory)) {
      for (Lane lane : Lane.in(tenant)) {
        prepareLane(lane.directory(tenant));
      }
    }
  }

  private void prepareLane(Path lane) throws IOException {
    for (Path child : FileLinks.children(lane)) {
      if (PartitionId.ofDirectoryName(child.getFileName().toString()).isPresent()) {
        prepare(child);
      }
    }
  }

  private void prepare(Path partition) throws IOException {
    linked.add(partition);
    try {
      PartitionLinks.linkSealed(partition, links);
    } catch (NoSuchFileException e) {
      // The partition was just dropped or replaced. capture() links any replacement.
    }
  }

  @Override
  public void capture() throws IOException {
    checkHealthy();
    captured.clear();
    unsealed.clear();
    links.linkIfPresent(StoreManifest.file(directory));
    for (Path file : store.thinningFiles()) {
      links.linkIfPresent(file);
    }
    for (Stripe<?> stripe : store.stripes()) {
      if (Files.exists(stripe.floorFile())) {
        links.link(stripe.floorFile());
      }
      for (Path partition : stripe.partitionDirectories()) {
        linked.add(partition);
        captured.add(partition);
        if (!PartitionLinks.linkSealed(partition, links)) {
          PartitionLinks.linkUnsealed(partition, links);
          unsealed.add(partition);
        }
      }
    }
  }

  /** Fails if the store is missing rows, because a copy would silently miss them too. */
  private void checkHealthy() throws IOException {
    try {
      store.await();
    } catch (StorageException | LaneFailedException e) {
      throw new IOException("store has failed: " + directory, e);
    }
    if (store.isRollingBack()) {
      throw new IOException("store is rolling back to its last checkpoint: " + directory);
    }
    if (!store.corrupt().isEmpty()) {
      throw new CorruptFileException(
          store.corrupt().getFirst().directory(), 0, "corrupt partition quarantined");
    }
    List<String> corruption = StoreManifest.corruption(directory);
    if (!corruption.isEmpty()) {
      throw new CorruptFileException(StoreManifest.file(directory), 0, corruption.getFirst());
    }
  }

  @Override
  public void finish() throws IOException {
    for (Path partition : unsealed) {
      PartitionLinks.keepLastCommit(partition, links);
    }
    for (Path partition : linked) {
      if (!captured.contains(partition)) {
        links.discard(partition);
      }
    }
  }
}
