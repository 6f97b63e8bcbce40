package io.heliograph.server.mode;

import io.heliograph.base.inventory.Inventory;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.storage.DataDirectory;
import io.heliograph.server.storage.Inventories;
import io.heliograph.server.storage.Storage;
import io.heliograph.server.storage.StoreReplacement;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Prepares a single server's directory, which may have lost files. Confined to one thread. */
record LostFiles(
    DataDirectory directory,
    Storage.Config config,
    Storage.Environment environment,
    Optional<? extends SnapshotSource> archive) {

  private static final Logger LOG = LoggerFactory.getLogger(LostFiles.class);

  /** Gets back what the object store has, and replaces a log whose loss was accepted. */
  void recover() {
    directory.upgrade();
    try {
      if (archive.isPresent()) {
        archive.get().recoverUnits(directory.root(), false);
        StoreReplacement.run(
            directory, archive.get().ownStores(directory.root(), config, environment));
      }
      if (Inventories.hasGivenUpLog(directory.root())) {
        replaceLog();
      }
    } catch (IOException e) {
      throw new ConfigException(
          "cannot replace the incomplete ingest log: " + ConfigException.describe(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ConfigException("startup was interrupted");
    }
  }

  /**
   * The end of the lost frames is unknown, and the object store may have some of them. So the log
   * must not continue. The stores take what is left, and then see a gap before a new log.
   */
  private void replaceLog() throws IOException, InterruptedException {
    LOG.warn("applying what is left of the ingest log, and starting a new one");
    if (archive.isPresent()) {
      archive.get().replayShipped(directory, config, environment);
    }
    Storage.LogOpener rest =
        (stores, _) -> Storage.openLog(config, directory, environment, stores, Inventory.NONE);
    try (Storage storage = Storage.open(config, directory, environment, rest)) {
      Replay.run(storage.ingestLog(), storage, storage.consumers());
      // A store at offset 0 would take the new log for its first, without a gap.
      storage.consumers().stream()
          .filter(store -> store.checkpointedOffset(0) == 0)
          .forEach(store -> store.checkpoint(0, 1));
    }
    var _ = directory.moveAside(directory.ingestLog());
    directory.deleteIngestLog();
  }
}
