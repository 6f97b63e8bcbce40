package io.heliograph.archive;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.ArchiveLink;
import io.heliograph.archive.layout.Timeline;
import io.heliograph.archive.layout.UnitCommit;
import io.heliograph.archive.layout.UnitObject;
import io.heliograph.base.inventory.Content;
import io.heliograph.base.inventory.Entry;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.UnitFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces lost sealed partitions and blocks with stubs for their uploaded copies, as if they had
 * been evicted. The store may be running: it has withheld the lost unit, and opens the stub by
 * itself. Confined to one thread.
 */
public final class UnitRecovery {

  private static final Logger LOG = LoggerFactory.getLogger(UnitRecovery.class);

  private final ObjectStore store;
  private final Path root;

  /**
   * @param root the data directory
   */
  public UnitRecovery(ObjectStore store, Path root) {
    this.store = store;
    this.root = root;
  }

  /**
   * The timeline that the directory's data comes from. Empty for a single server's copy, which may
   * have given the same offsets to other frames than the original.
   *
   * @param mayBeCopy whether the directory is on a shared log, or takes over from the original
   */
  public Optional<Timeline> timeline(boolean mayBeCopy) throws IOException {
    return !mayBeCopy && DirectoryIdentity.isCopy(root)
        ? Optional.empty()
        : ArchiveLink.read(root).map(ArchiveLink::timeline);
  }

  /** Returns false if no timeline up to this one has the unit's revision. */
  public boolean recover(Timeline newest, String storeName, UnitFormat format, Entry lost)
      throws IOException {
    for (int timeline = newest.number(); timeline > 0; timeline--) {
      Content unit = lost.content();
      String key = ArchiveKeys.unitCommit(timeline, storeName, unit, lost.endOffset());
      Optional<RemoteObject> object = UnitCommit.read(store, key).map(UnitCommit::object);
      if (object.isPresent()) {
        // The stub replaces the remaining files, which may be the last intact copy of some data.
        UnitObject.verifyData(store, object.get());
        SnapshotDownload.writeStub(store, format, object.get(), lost.path(), root);
        LOG.warn("recovered {} from the object store", lost.path());
        return true;
      }
    }
    return false;
  }
}
