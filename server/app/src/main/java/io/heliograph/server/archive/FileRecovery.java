package io.heliograph.server.archive;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.heliograph.archive.RestorePoint;
import io.heliograph.archive.UnitRecovery;
import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.Timeline;
import io.heliograph.archive.log.ShippedLog;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.inventory.Entry;
import io.heliograph.base.inventory.Finding;
import io.heliograph.cluster.snapshot.Staging;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.mode.Replay;
import io.heliograph.server.storage.DataDirectory;
import io.heliograph.server.storage.Inventories;
import io.heliograph.server.storage.Storage;
import io.heliograph.server.storage.StoreReplacement;
import io.heliograph.storage.remote.UnitFormat;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets lost files back from the object store. A failure is logged, and the loss stays reported.
 * Confined to one thread at a time.
 */
final class FileRecovery {

  private static final Logger LOG = LoggerFactory.getLogger(FileRecovery.class);

  private final ArchiveSource source;
  private final Path root;
  private final boolean isShared;
  private final UnitRecovery units;

  /** The units that had no usable copy. Another replica may still upload one. */
  private final Cache<Entry, Boolean> absent =
      CacheBuilder.newBuilder().expireAfterWrite(Duration.ofMinutes(10)).build();

  FileRecovery(ArchiveSource source, Path root, boolean isShared) {
    this.source = source;
    this.root = root;
    this.isShared = isShared;
    this.units = new UnitRecovery(source.store(), root);
  }

  /** Recovers sealed partitions and blocks. That is cheap, and possible while the stores run. */
  void recoverUnits(Function<String, List<Finding>> lost, BooleanSupplier isCancelled) {
    try {
      for (Map.Entry<String, UnitFormat> store : ArchiveSource.FORMATS.entrySet()) {
        for (Finding finding : lost.apply(store.getKey())) {
          Entry entry = finding.entry();
          if (finding.isProblem()
              && !entry.content().unit().isEmpty()
              && absent.getIfPresent(entry) == null
              && !isCancelled.getAsBoolean()) {
            recover(store.getKey(), store.getValue(), entry);
          }
        }
      }
    } catch (IOException | StorageException e) {
      LOG.warn(
          "cannot recover lost files from the object store; will retry: {}",
          ConfigException.describe(e));
    }
  }

  private void recover(String store, UnitFormat format, Entry lost) throws IOException {
    Optional<Timeline> timeline = units.timeline(isShared || source.mayTakeOver());
    try {
      if (timeline.isPresent() && units.recover(timeline.get(), store, format, lost)) {
        return;
      }
    } catch (NoSuchFileException | EOFException | CorruptFileException e) {
      LOG.warn("the uploaded copy of {} is missing or corrupt: {}", lost.path(), e.getMessage());
    }
    absent.put(lost, true);
  }

  /** The timeline to which a single server's own log was shipped. */
  private Optional<Timeline> ownTimeline() throws IOException {
    return RestoreGap.read(root).isPresent()
        ? Optional.empty()
        : units.timeline(source.mayTakeOver());
  }

  /**
   * Rebuilds a single server's stores from its newest snapshot and the shipped log. The local log
   * keeps the frames that were not shipped, so it continues from there.
   */
  boolean rebuild(
      Path scratch, Set<String> stores, Storage.Config config, Storage.Environment environment)
      throws IOException, InterruptedException {
    Timeline timeline = ownTimeline().orElse(null);
    if (timeline == null) {
      return false;
    }
    Optional<RestorePoint> point =
        RestorePoint.newest(
            source.store(), each -> each.incarnation().equals(timeline.incarnation()));
    if (point.isEmpty()) {
      return false;
    }
    Staging staging = new Staging(scratch);
    source.download(point.get(), staging.begin());
    staging.commit();
    long neededOffset = point.get().commit().neededOffset();
    try (DataDirectory directory = DataDirectory.open(scratch);
        ShippedLog shipped = openLog(timeline, neededOffset);
        Storage storage = Storage.open(config, directory, environment, (_, _) -> shipped)) {
      Replay.run(
          shipped,
          storage,
          storage.consumers().stream().filter(each -> stores.contains(each.name())).toList());
      // A copy with a gap may have lost more than the store that it would replace.
      return Restoration.gaps(storage, neededOffset).isEmpty();
    }
  }

  /** Applies the shipped copies of frames that the local log has lost. */
  void replayShipped(
      DataDirectory directory, Storage.Config config, Storage.Environment environment)
      throws IOException, InterruptedException {
    Timeline timeline = ownTimeline().orElse(null);
    if (timeline == null) {
      return;
    }
    Storage.LogOpener opener =
        (stores, _) -> {
          try {
            return openLog(timeline, Inventories.neededOffset(stores));
          } catch (IOException e) {
            throw ObjectStoreSettings.rejection(e);
          }
        };
    try (Storage storage = Storage.open(config, directory, environment, opener)) {
      Replay.run(storage.underlyingLog(), storage, storage.consumers());
    }
  }

  private ShippedLog openLog(Timeline timeline, long fromOffset) throws IOException {
    return ShippedLog.open(
        source.store(),
        ArchiveKeys.log(timeline.number()),
        timeline.incarnation(),
        fromOffset,
        Long.MAX_VALUE,
        StoreReplacement.scratchOf(root).resolve("shipped-log"));
  }
}
