package io.heliograph.server.archive;

import io.heliograph.archive.RestorePoint;
import io.heliograph.archive.SnapshotDownload;
import io.heliograph.archive.Timelines;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.cluster.snapshot.Staging;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Signal;
import io.heliograph.kafkalog.TopicProbe;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.Retries;
import io.heliograph.objectstore.cache.BlockCache;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Role;
import io.heliograph.server.config.Settings;
import io.heliograph.server.mode.SnapshotSource;
import io.heliograph.server.storage.Closeables;
import io.heliograph.server.storage.DataDirectory;
import io.heliograph.server.storage.DataSnapshots;
import io.heliograph.server.storage.DirectoryVerifier;
import io.heliograph.server.storage.Inventories;
import io.heliograph.server.storage.Storage;
import io.heliograph.server.storage.StoreFiles;
import io.heliograph.server.storage.StoreReplacement;
import io.heliograph.server.storage.VolumeSettings;
import io.heliograph.storage.remote.UnitFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Read access to the object store: for evicted data, and for the snapshot that initializes an empty
 * server. Thread-safe.
 *
 * @param isReadOnly whether the server writes nothing to it
 * @param mayTakeOver whether the operator has declared the former writer of the archive gone
 * @param shard the number of the shard whose archive it is
 */
public record ArchiveSource(
    ObjectStore store, BlockCache cache, boolean isReadOnly, boolean mayTakeOver, int shard)
    implements SnapshotSource, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ArchiveSource.class);

  /** The unit formats, keyed by the name of the store's directory. */
  public static final Map<String, UnitFormat> FORMATS =
      Stream.of(Signal.values())
          .collect(
              Collectors.toUnmodifiableMap(
                  Signal::label, signal -> StoreFiles.of(signal).format()));

  /**
   * Opens the configured object store, if any, without making a request.
   *
   * @param root a data directory that the caller has locked; the cache is created in it
   */
  public static Optional<ArchiveSource> open(Settings settings, Path root) {
    return open(settings, root, UnaryOperator.identity());
  }

  /** The same, with a wrapper around the object store. */
  public static Optional<ArchiveSource> open(
      Settings settings, Path root, UnaryOperator<ObjectStore> wrapper) {
    return ObjectStoreSettings.open(settings)
        .map(wrapper)
        .map(store ->
            Closeables.opening(open -> {
              open.add(store);
              try {
                long cacheBytes = VolumeSettings.of(settings).cacheBytes();
                return new ArchiveSource(
                    store,
                    BlockCache.open(store, root.resolve(DataDirectory.CACHE), cacheBytes),
                    settings.enabled(ConfigKey.OBJECT_STORE_READ_ONLY),
                    settings.enabled(ConfigKey.OBJECT_STORE_TAKE_OVER),
                    Role.shardOf(settings));
              } catch (IOException | IllegalArgumentException e) {
                throw ObjectStoreSettings.rejection(e);
              }
            }));
  }

  @Override
  public void requireNone() {
    try {
      var _ =
          ObjectStoreSettings.AT_START.run(() -> {
            Timelines.requireNone(store);
            return true;
          });
    } catch (IOException e) {
      throw ObjectStoreSettings.rejection(e);
    }
  }

  @Override
  public void recoverUnits(Path root, boolean isShared) {
    Inventories inventories = Inventories.check(root);
    new FileRecovery(this, root, isShared)
        .recoverUnits(store -> inventories.of(store).findings(), () -> false);
  }

  @Override
  public StoreReplacement.Source ownStores(
      Path root, Storage.Config config, Storage.Environment environment) {
    return (scratch, stores) ->
        new FileRecovery(this, root, false).rebuild(scratch, stores, config, environment);
  }

  @Override
  public void replayShipped(
      DataDirectory directory, Storage.Config config, Storage.Environment environment)
      throws IOException, InterruptedException {
    new FileRecovery(this, directory.root(), false).replayShipped(directory, config, environment);
  }

  @Override
  public void restoreIfNeeded(
      Path root, TopicProbe topic, Storage.Config config, Storage.Environment environment)
      throws InterruptedException {
    var _ =
        withRetries(() -> {
          new DisasterRecovery(this, topic, config, environment).restoreIfNeeded(root);
          return true;
        });
  }

  @Override
  public void admit(Path root, TopicProbe topic, boolean hasLocalLog) throws InterruptedException {
    var _ =
        withRetries(() -> {
          admitOnce(root, topic, hasLocalLog, mayTakeOver);
          return true;
        });
  }

  void admitOnce(Path root, TopicProbe topic, boolean hasLocalLog, boolean isWriterGone)
      throws IOException {
    if (isReadOnly) {
      return;
    }
    if (!topic.isInitialized()) {
      Timelines.enterNewLog(store, root, topic.id(), hasLocalLog, isWriterGone);
    } else if (hasLocalLog) {
      Timelines.checkOrigin(store, root, topic.id());
    }
  }

  @Override
  public boolean fill(Path root, IngestLog log) throws InterruptedException {
    return withRetries(() -> fillOnce(root, log));
  }

  private static <T> T withRetries(Retries.Attempt<T> attempt) throws InterruptedException {
    try {
      return ObjectStoreSettings.AT_START.run(attempt);
    } catch (IOException | CorruptFileException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException(e.getMessage());
      }
      throw ObjectStoreSettings.rejection(e);
    }
  }

  private boolean fillOnce(Path root, IngestLog log) throws IOException, InterruptedException {
    Staging staging = new Staging(root);
    boolean isFilled =
        RestorePoint.useNewest(
                store,
                timeline -> timeline.incarnation().equals(log.incarnation()),
                Long.MAX_VALUE,
                point -> {
                  if (point.commit().neededOffset() < log.startOffset(0)) {
                    LOG.warn(
                        "cannot use snapshot {}: the topic no longer has the offsets that follow it",
                        point.key());
                    return false;
                  }
                  download(point, staging.begin());
                  staging.commit();
                  return true;
                })
            .orElse(false);
    staging.discard();
    return isFilled;
  }

  /**
   * Downloads a snapshot into an empty directory, converts it, and verifies all its files.
   *
   * @throws CorruptFileException if a file is corrupt
   */
  void download(RestorePoint point, Path directory) throws IOException, InterruptedException {
    LOG.atInfo()
        .addKeyValue("key", point.key())
        .addKeyValue("taken", point.taken())
        .addKeyValue("bytes", point.commit().data().sizeBytes())
        .addKeyValue("units", point.commit().units().size())
        .log("downloading a snapshot");
    new SnapshotDownload(store, FORMATS).into(directory, point.commit());
    DataSnapshots.addOmittedProfiles(directory, point.commit().list());
    List<String> corruption = new ArrayList<>();
    DirectoryVerifier.convertAndVerify(directory, corruption::add);
    if (!corruption.isEmpty()) {
      throw new CorruptFileException(Path.of(point.key()), 0, corruption.getFirst());
    }
  }

  @Override
  public void close() {
    try (store) {
      cache.close();
    }
  }
}
