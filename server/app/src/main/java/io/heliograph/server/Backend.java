package io.heliograph.server;

import io.heliograph.alerting.notification.OutageNotice;
import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.time.ServerClock;
import io.heliograph.base.upgrade.UpgradeGate;
import io.heliograph.cluster.ServerDetails;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogStatistics;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.receiver.retry.DigestingLog;
import io.heliograph.server.archive.ArchiveReport;
import io.heliograph.server.archive.ArchiveSource;
import io.heliograph.server.archive.Archiving;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Role;
import io.heliograph.server.config.Settings;
import io.heliograph.server.config.Version;
import io.heliograph.server.document.LoggedDocuments;
import io.heliograph.server.mode.Mode;
import io.heliograph.server.mode.VersionCheck;
import io.heliograph.server.shard.LocalMetricStore;
import io.heliograph.server.shard.Sharding;
import io.heliograph.server.shard.VersionRise;
import io.heliograph.server.storage.CapacityAnnouncer;
import io.heliograph.server.storage.Closeables;
import io.heliograph.server.storage.ConsumerAgents;
import io.heliograph.server.storage.DataDirectory;
import io.heliograph.server.storage.DataSnapshots;
import io.heliograph.server.storage.FileWatch;
import io.heliograph.server.storage.HeapShares;
import io.heliograph.server.storage.HostWatch;
import io.heliograph.server.storage.LaneAnnouncer;
import io.heliograph.server.storage.LaneSetting;
import io.heliograph.server.storage.RoleFile;
import io.heliograph.server.storage.RollupUpdates;
import io.heliograph.server.storage.Storage;
import io.heliograph.server.storage.StorageMetrics;
import io.heliograph.server.storage.StorageThreads;
import io.heliograph.server.storage.ThinningThread;
import io.heliograph.server.storage.VolumeSettings;
import io.heliograph.server.storage.VolumeWatch;
import io.heliograph.server.telemetry.Published;
import io.heliograph.server.telemetry.SelfTelemetry;
import io.heliograph.storage.budget.TenantBuckets;
import io.heliograph.storage.lifetime.VolumeLimit;
import io.heliograph.storage.remote.RemoteObjects;
import io.opentelemetry.api.metrics.Meter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The part of the server behind the ports: the ingest log and the stores that consume it.
 * Thread-safe.
 *
 * @param shard the number of the shard whose log the stores consume
 * @param publishedDisk the free space, at most a second old
 * @param publishedLog the log's statistics, likewise
 * @param isShared whether other servers may share the log
 * @param sharding empty for a single server and for a shard server
 * @param versionRise present on the front servers of a cluster
 */
record Backend(
    ServerClock clock,
    Role role,
    int shard,
    Storage storage,
    DiskSpace publishedDisk,
    Supplier<LogStatistics> publishedLog,
    Mode.Running running,
    boolean isShared,
    SelfTelemetry telemetry,
    LoggedDocuments documents,
    Optional<ArchiveReport> archive,
    Optional<Sharding> sharding,
    Optional<VersionRise> versionRise,
    FileWatch files,
    ServerProblems problems,
    ServerLimits limits,
    Reloads reloads) {

  /**
   * @param consumers replaces the consumers that the agents feed
   * @param bucket wraps the configured object store
   * @param open collects the resources to close
   */
  static Backend open(
      Settings settings,
      UnaryOperator<List<LogConsumer>> consumers,
      ServerClock clock,
      UnaryOperator<ObjectStore> bucket,
      Closeables open)
      throws IOException {
    Role role = Role.of(settings);
    LaneSetting lanes = LaneSetting.read(settings, ProcessBudget.OF_THIS_PROCESS);
    DataDirectory directory =
        open.add(DataDirectory.open(Path.of(settings.text(ConfigKey.DATA_DIR))));
    HostWatch host = open.add(new HostWatch(settings, directory.root(), clock));
    DataSnapshots.recover(directory.root());
    RoleFile.claim(directory.root(), settings);
    int clusterVersion = VersionCheck.run(settings);
    Optional<ArchiveSource> source =
        role == Role.RECEIVER
            ? Optional.empty()
            : ArchiveSource.open(settings, directory.root(), bucket).map(open::add);
    RemoteObjects remote =
        source.<RemoteObjects>map(ArchiveSource::cache).orElse(RemoteObjects.NONE);
    Storage.Environment environment =
        StorageThreads.environment(
            settings, lanes.workers(), clock, host.clock(), host.disk(), remote, open);
    environment.guard().limits().load(directory.root().resolve("limits"));
    Mode mode = Mode.open(settings, directory, environment, source, open);
    Storage storage = mode.storage();
    host.start(storage);
    IngestLog log = storage.ingestLog();
    Optional<Archiving> archiving =
        source.map(found -> Archiving.prepare(settings, found, mode, clock.instant()));
    SelfTelemetry telemetry =
        open.add(
            SelfTelemetry.start(
                log, clock, Version.TEXT, settings.enabled(ConfigKey.SELF_TELEMETRY)));
    Mode.Running running =
        mode.follow(
            consumers.apply(Storage.consumersOf(role, storage.consumers())), clusterVersion, open);
    host.follow(running::peerClocks);
    storage.metrics().admitWhen(running.upgradeGate()::isOpen);
    FileWatch files = open.add(FileWatch.start(directory, storage, running.agents(), clock));
    ServerClock receivedClock =
        clock.withWallTime(() -> Instant.EPOCH.plusNanos(host.clock().read().latest()));
    Optional<ArchiveReport> archive =
        archiving.map(next -> next.start(running, receivedClock, open));
    VolumeLimit volume =
        new VolumeLimit(
            storage.guard(),
            VolumeSettings.of(settings).logBytes(),
            mode.isShared(),
            archiving.filter(Archiving::canEvict).isPresent());
    if (role != Role.RECEIVER) {
      open.add(VolumeWatch.start(storage, running.agents(), volume, !mode.isShared(), clock));
      LaneAnnouncer.Inputs inputs =
          new LaneAnnouncer.Inputs(
              () -> storage.laneRules().values(), () -> !running.agents().behind().isEmpty());
      open.add(LaneAnnouncer.start(lanes, log, inputs, clock));
      startStoreTasks(settings, mode, clock, open);
    }
    Optional<Sharding> sharding = Optional.empty();
    if (role != Role.SHARD && running.sharedLog().isPresent()) {
      var shared = running.sharedLog().get();
      Sharding.Dependencies dependencies =
          new Sharding.Dependencies(
              storage, running.agents(), shared, environment.receivedTime(), clock);
      sharding = Optional.of(open.add(Sharding.start(settings, dependencies)));
    }
    LoggedDocuments documents =
        new LoggedDocuments(
            log, storage.documents(), clock, settings.duration(ConfigKey.STRONG_READ_TIMEOUT));
    Backend backend =
        new Backend(
            clock,
            role,
            Role.shardOf(settings),
            storage,
            host.publishedDisk(),
            open.add(Published.start("ingest-log", Duration.ofSeconds(1), log::statistics)),
            running,
            mode.isShared(),
            telemetry,
            documents,
            archive,
            sharding,
            sharding.filter(_ -> role == Role.FRONT).map(VersionRise::start).map(open::add),
            files,
            new ServerProblems(Role.shardOf(settings), running),
            open.add(new ServerLimits()),
            new Reloads(settings));
    backend.limits.register(backend.meter());
    if (role != Role.RECEIVER) {
      backend.limits.add(storage.documents()::limitUses);
      backend.limits.add(storage.metrics());
      backend.limits.add(storage.traces().limits());
      backend.limits.add(StorageMetrics.limits(settings, storage, volume));
    }
    StorageMetrics.register(backend.meter(), settings, storage, host, volume);
    running.register(backend.meter());
    files.register(backend.meter());
    backend.problems.add(
        OutageNotice.Kind.FILES_MISSING,
        () -> files.problem(!settings.enabled(ConfigKey.AUTH_ENABLED)));
    backend.problems.add(
        OutageNotice.Kind.RETENTION_CUT_SHORT,
        () -> storage.guard().drops().problem(storage.guard().trustedUnixNanos()));
    archive.ifPresent(report -> {
      report.register(backend.meter());
      backend.problems.add(
          OutageNotice.Kind.BACKUP_STALE, () -> report.staleness(running.upgradeGate()));
      backend.problems.add(OutageNotice.Kind.BACKUP_FOREIGN_WRITER, report::foreignWriter);
    });
    sharding.ifPresent(present -> present.register(backend.meter()));
    return backend;
  }

  /** Starts the periodic work of the stores of telemetry. */
  private static void startStoreTasks(
      Settings settings, Mode mode, ServerClock clock, Closeables open) throws IOException {
    Storage storage = mode.storage();
    IngestLog log = storage.ingestLog();
    open.add(
        CapacityAnnouncer.start(
            log, HeapShares.ofThisProcess().series(settings), mode.isShared(), clock));
    open.add(TimeFrames.start(log, clock, clock::nanoTime, storage.guard()::logRejects));
    open.add(RollupUpdates.start(storage.pageStores(), clock));
    open.add(ThinningThread.start(storage.traces(), storage.logs(), clock));
  }

  /** The log that this server's stores consume. */
  IngestLog ingestLog() {
    return storage.ingestLog();
  }

  /** The log for received telemetry, which adds digests to it and routes it to the shards. */
  IngestLog receiverLog(Settings settings) {
    IngestLog routed =
        sharding.map(Sharding::router).orElseGet(() -> LocalMetricStore.admittingLog(storage));
    return settings.enabled(ConfigKey.OTLP_DEDUPLICATE) ? new DigestingLog(routed) : routed;
  }

  /** The tenants that are known to have data of a signal, here or on another shard. */
  Collection<String> tenants(Signal signal) {
    Set<String> all = new HashSet<>(storage.tenants(signal));
    sharding.ifPresent(present -> all.addAll(present.tenantsOf(signal)));
    return all;
  }

  /** Makes a rate limit apply to all front servers together, once the cluster has shards. */
  void shareRate(ConfigKey limit, TenantBuckets buckets) {
    sharding.ifPresent(present -> present.rates().add(limit, buckets));
  }

  /** The part of this server's heartbeats that concerns shards, backups and problems. */
  ServerDetails details() {
    return new ServerDetails(
        role == Role.RECEIVER,
        sharding.map(present -> present.rates().demand()).orElse(Map.of()),
        archive.flatMap(ArchiveReport::health),
        problems.own());
  }

  /** Uploads the log now, if there is an object store. Returns the reason if that failed. */
  Optional<String> backUp() {
    return archive.flatMap(ArchiveReport::backUp);
  }

  UpgradeGate upgradeGate() {
    return running.upgradeGate();
  }

  ConsumerAgents agents() {
    return running.agents();
  }

  /** Whether the document store has caught up with the log since startup. */
  boolean areDocumentsReady() {
    return !agents().behind().containsKey(DocumentStore.NAME);
  }

  /** The meter for the server's own metrics. */
  Meter meter() {
    return telemetry.api().getMeter("io.heliograph.server");
  }
}
