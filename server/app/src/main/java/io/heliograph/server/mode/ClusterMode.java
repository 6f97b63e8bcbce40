package io.heliograph.server.mode;

import com.linecorp.armeria.server.ServerBuilder;
import io.heliograph.api.v1.ClusterStatus;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.base.upgrade.UpgradeGate;
import io.heliograph.cluster.Lease;
import io.heliograph.cluster.Member;
import io.heliograph.cluster.MemberList;
import io.heliograph.cluster.Membership;
import io.heliograph.cluster.ServerDetails;
import io.heliograph.cluster.StoredVersion;
import io.heliograph.cluster.snapshot.Snapshots;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.kafkalog.KafkaIngestLog;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.Settings;
import io.heliograph.server.config.Version;
import io.heliograph.server.http.SnapshotPaths;
import io.heliograph.server.storage.Closeables;
import io.heliograph.server.storage.ConsumerAgents;
import io.heliograph.server.storage.DataDirectory;
import io.heliograph.server.storage.DataSnapshots;
import io.heliograph.server.storage.Storage;
import io.heliograph.server.storage.StoreConfigs;
import io.opentelemetry.api.metrics.Meter;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The mode of a server in a cluster that shares a Kafka topic. Thread-safe. */
final class ClusterMode implements Mode {

  private final ClusterSettings settings;
  private final DataDirectory directory;
  private final Storage.Environment environment;
  private final Storage storage;
  private final KafkaIngestLog log;

  private ClusterMode(
      ClusterSettings settings,
      DataDirectory directory,
      Storage.Environment environment,
      Storage storage) {
    this.settings = settings;
    this.directory = directory;
    this.environment = environment;
    this.storage = storage;
    this.log = (KafkaIngestLog) storage.underlyingLog();
  }

  /**
   * @throws ConfigException if the topic can't be this directory's log
   */
  static ClusterMode open(
      Settings serverSettings,
      DataDirectory directory,
      Storage.Environment environment,
      Optional<? extends SnapshotSource> archive,
      Closeables open) {
    ClusterSettings settings = ClusterSettings.of(serverSettings);
    TopicJoiner joiner =
        new TopicJoiner(
            settings, StoreConfigs.storage(serverSettings), directory, environment, archive);
    return new ClusterMode(settings, directory, environment, open.add(joiner.openStorage()));
  }

  @Override
  public Storage storage() {
    return storage;
  }

  @Override
  public boolean isShared() {
    return true;
  }

  @Override
  public Running follow(List<LogConsumer> consumers, int clusterVersion, Closeables open) {
    LongSupplier nanoTime = environment.nanoTime();
    StoredVersion version = StoredVersion.open(directory.cluster(), clusterVersion);
    MemberList members =
        open.add(MemberList.follow(storage.ingestLog(), directory.members(), version, nanoTime));
    ConsumerAgents agents =
        open.add(
            ConsumerAgents.startWithoutRetries(
                members.fencedLog(), consumers, Mode.setAside(storage), nanoTime));
    Membership.Options options =
        new Membership.Options(
            Version.TEXT,
            UnixNanos.of(environment.clock().instant()),
            settings.lagMax(),
            environment.clock(),
            nanoTime);
    Membership membership =
        open.add(new Membership(members, new AgentStores(agents, storage), options));
    if (membership.isUpgraded()) {
      // On a new topic, the version must precede the first frame that an older server misreads.
      var _ = log.append(membership.versionFrame());
    }
    return new Joined(
        agents,
        members,
        membership,
        open.add(DataSnapshots.open(directory.root(), agents, nanoTime)));
  }

  /** This server as a running cluster member. */
  private final class Joined implements Running {

    private final ConsumerAgents agents;
    private final MemberList members;
    private final Membership membership;
    private final Snapshots snapshots;

    Joined(ConsumerAgents agents, MemberList members, Membership membership, Snapshots snapshots) {
      this.agents = agents;
      this.members = members;
      this.membership = membership;
      this.snapshots = snapshots;
    }

    @Override
    public ConsumerAgents agents() {
      return agents;
    }

    @Override
    public Lease lease() {
      return membership;
    }

    @Override
    public Optional<Snapshots> snapshots() {
      return Optional.of(snapshots);
    }

    @Override
    public void install(ServerBuilder builder) {
      SnapshotPaths.install(builder, snapshots);
    }

    @Override
    public void register(Meter meter) {
      meter
          .gaugeBuilder("heliograph.cluster.lag")
          .setDescription("How far the stores are behind the shared log")
          .setUnit("s")
          .buildWithCallback(measurement ->
              measurement.record((double) membership.report().lag().toMillis() / 1e3));
      meter
          .gaugeBuilder("heliograph.cluster.lease.held")
          .ofLongs()
          .setDescription("1 while this server holds the lease")
          .buildWithCallback(measurement -> measurement.record(membership.isHeld() ? 1 : 0));
      meter
          .gaugeBuilder("heliograph.cluster.servers.ready")
          .ofLongs()
          .setDescription("Servers that send heartbeats and whose stores are current")
          .setUnit("{server}")
          .buildWithCallback(measurement -> measurement.record(readyServers()));
    }

    private long readyServers() {
      return membership.members().stream()
          .filter(member -> member.state() == Member.State.READY)
          .count();
    }

    @Override
    public void announce(int queryPort, Supplier<ServerDetails> details) {
      membership.start(settings.name(queryPort), settings.address(queryPort).toString(), details);
    }

    @Override
    public Optional<SharedLog> sharedLog() {
      return Optional.of(new SharedLog(log, members.fencedLog(), membership));
    }

    @Override
    public UpgradeGate upgradeGate() {
      return new ClusterGate(membership);
    }

    @Override
    public List<Long> peerClocks() {
      return members.clocksExcept(membership.name());
    }

    @Override
    public Optional<Blocker> logFailure() {
      return log.failure();
    }

    @Override
    public Optional<String> lagFailure() {
      return membership.lagFailure();
    }

    @Override
    public boolean yieldsQueries() {
      return membership.yieldsQueries();
    }

    @Override
    public Optional<ClusterStatus> cluster() {
      return Optional.of(
          ClusterReport.of(membership.members(), membership.name(), members.lease())
              .setVersion(members.version())
              .addAllOlderServers(membership.olderServers())
              .setKafka(ClusterReport.kafka(settings.kafka().topic(), log))
              .build());
    }
  }
}
