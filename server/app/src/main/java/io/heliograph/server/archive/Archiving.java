package io.heliograph.server.archive;

import io.heliograph.archive.Archive;
import io.heliograph.archive.ArchiveConfig;
import io.heliograph.archive.ArchivedServer;
import io.heliograph.archive.ArchivedStore;
import io.heliograph.archive.Timelines;
import io.heliograph.archive.log.SharedLogShipper;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.time.ServerClock;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.cluster.snapshot.Snapshots;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.kafkalog.Progress;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.server.config.SignalKeys;
import io.heliograph.server.mode.Mode;
import io.heliograph.server.storage.BackgroundRounds;
import io.heliograph.server.storage.Closeables;
import io.heliograph.server.storage.DataSnapshots;
import io.heliograph.server.storage.Storage;
import io.heliograph.storage.remote.RemoteObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a server's stores to its archive. This takes two steps, because the log must be set to
 * retain unshipped frames before the stores start releasing them.
 */
public final class Archiving {

  private static final Logger LOG = LoggerFactory.getLogger(Archiving.class);
  private static final Duration RECOVERY_INTERVAL = Duration.ofSeconds(3);
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(30);

  private final Settings settings;
  private final ArchiveSource source;
  private final Storage storage;
  private final boolean isShared;

  private final Optional<Archive> archive;

  /** The first offset that a store needs, before any has consumed a frame. */
  private final long neededOffset;

  private record ServerAdapter(
      Storage storage,
      boolean isShared,
      List<ArchivedStore> stores,
      Mode.Running running,
      Snapshots snapshots)
      implements ArchivedServer {

    @Override
    public Path root() {
      return storage.root();
    }

    @Override
    public long endOffset() {
      return storage.ingestLog().endOffset(0);
    }

    @Override
    public Instant trustedTime(InstantSource clock) {
      return storage.guard().limited(clock).instant();
    }

    @Override
    public long excessBytes() {
      return storage.guard().volume().evictedBytes();
    }

    @Override
    public boolean holdsLease() {
      return running.lease().isHeldWithAllStores();
    }

    @Override
    public boolean mayUpload() {
      return running.upgradeGate().isOpen();
    }

    @Override
    public boolean isCurrent() {
      return running.agents().behind().isEmpty() && running.lagFailure().isEmpty();
    }
  }

  private Archiving(Settings settings, ArchiveSource source, Mode mode, Optional<Archive> archive) {
    this.settings = settings;
    this.source = source;
    this.storage = mode.storage();
    this.isShared = mode.isShared();

    this.archive = archive;
    this.neededOffset = Progress.of(storage.consumers()).checkpointedOffset();
  }

  /**
   * The first step, before the stores consume the log. The result needs no closing.
   *
   * @throws ConfigException if this server cannot use the object store
   */
  public static Archiving prepare(Settings settings, ArchiveSource source, Mode mode, Instant now) {
    Storage storage = mode.storage();
    try {
      Optional<Archive> archive =
          source.isReadOnly()
              ? Optional.empty()
              : Optional.of(
                  ObjectStoreSettings.AT_START.run(() ->
                      Archive.open(
                          source.store(),
                          config(settings),
                          storage.root(),
                          storage.underlyingLog(),
                          source.mayTakeOver())));
      if (source.mayTakeOver()) {
        LOG.warn(
            "remove {} after this start, or a copy with these settings will take over the archive",
            ConfigKey.OBJECT_STORE_TAKE_OVER.key());
      }
      Optional<RestoreGap> restored = archive.flatMap(_ -> RestoreGap.read(storage.root()));
      if (restored.isPresent()) {
        RestoreGap gap =
            ObjectStoreSettings.AT_START.run(() -> restored.get().current(source.store()));
        storage.consumers().forEach(store -> gap.report(store, gap.startOffset() - 1, now));
      }
      return new Archiving(settings, source, mode, archive);
    } catch (Timelines.TakeOverRequiredException e) {
      // The server is usable without backups, and reports that as a problem.
      return new Archiving(settings, source, mode, Optional.empty());
    } catch (IOException | IllegalArgumentException | CorruptFileException e) {
      throw ObjectStoreSettings.rejection(e);
    }
  }

  /** Whether this server uploads its units, and so can evict them. */
  public boolean canEvict() {
    return archive.isPresent();
  }

  private static ArchiveConfig config(Settings settings) {
    return new ArchiveConfig(
        settings.duration(ConfigKey.OBJECT_STORE_SNAPSHOT_INTERVAL),
        settings.duration(ConfigKey.OBJECT_STORE_RESTORE_WINDOW),
        settings.duration(ConfigKey.OBJECT_STORE_GRACE_PERIOD));
  }

  /** The stores that have sealed partitions or blocks. */
  private List<ArchivedStore> stores() {
    return storage.signalStores().stream()
        .map(store ->
            new ArchivedStore(
                store.signal().label(),
                store.sealedStore(),
                store::gaps,
                settings.duration(SignalKeys.of(store.signal()).localRetention())))
        .toList();
  }

  /**
   * The second step, once the stores consume the log.
   *
   * @param open collects the resources to close
   */
  public ArchiveReport start(Mode.Running running, ServerClock clock, Closeables open) {
    ArchiveReport report =
        new ArchiveReport(source, archive, settings.enabled(ConfigKey.AUTH_ENABLED), clock, open);
    FileRecovery recovery = new FileRecovery(source, storage.root(), isShared);
    open.add(
        BackgroundRounds.start(
            "file-recovery",
            clock,
            RECOVERY_INTERVAL,
            isCancelled ->
                recovery.recoverUnits(
                    store -> storage.inventories().of(store).withheld(), isCancelled)));
    if (archive.isPresent()) {
      RestoreGap.read(storage.root()).ifPresent(_ -> commitRestoreGap(running, clock));
      Snapshots snapshots =
          running
              .snapshots()
              .orElseGet(() ->
                  open.add(DataSnapshots.open(storage.root(), running.agents(), System::nanoTime)));
      List<ArchivedStore> stores = stores();
      open.add(archive.get())
          .start(
              new ServerAdapter(storage, isShared, stores, running, snapshots),
              running.sharedLog().map(log -> shippingSource(log, clock)),
              clock,
              () -> {
                report.roundEnded();
                evictDeletedObjects(stores);
              });
    }
    return report;
  }

  /**
   * Stores commit only after a new frame. After a failure, the next start extends the gap again.
   */
  private void commitRestoreGap(Mode.Running running, InstantSource clock) {
    try {
      if (storage.ingestLog().append(TimeFrames.frame(clock.instant())).join()
              instanceof AppendResult.Appended
          && running.agents().flush(FLUSH_TIMEOUT)) {
        RestoreGap.delete(storage.root());
      }
    } catch (IOException e) {
      throw ObjectStoreSettings.rejection(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private SharedLogShipper.Source shippingSource(Mode.SharedLog log, InstantSource clock) {
    return new SharedLogShipper.Source(
        log.fenced(), neededOffset, UnixNanos.of(clock.instant()), log.membership()::isHeld);
  }

  /** Objects removed by retention or a deletion leave the cache too. */
  private void evictDeletedObjects(List<ArchivedStore> stores) {
    source
        .cache()
        .retainOnly(
            stores.stream()
                .flatMap(store -> store.units().sealed().stream())
                .flatMap(unit -> unit.remote().stream())
                .map(RemoteObject::key)
                .collect(Collectors.toSet()));
  }
}
