package io.heliograph.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.BackupStatus;
import io.heliograph.api.v1.ClusterServer;
import io.heliograph.api.v1.ClusterStatus;
import io.heliograph.api.v1.ClusterStore;
import io.heliograph.api.v1.GetStatusResponse;
import io.heliograph.api.v1.KafkaReplica;
import io.heliograph.api.v1.KafkaStatus;
import io.heliograph.api.v1.ShardStatus;
import io.heliograph.cli.option.ExitStatus;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ServersCommandTest {

  private static final long START = 1L << 40;
  private static final long NOW_UNIX_NANOS = 1_700_000_000_000_000_000L;

  private final Console console = new Console();

  @AfterEach
  void close() {
    console.close();
  }

  private static ClusterServer.Builder server(
      String name, ClusterServer.State state, long applied) {
    return ClusterServer.newBuilder()
        .setName(name)
        .setAddress("http://" + name + ":4319")
        .setVersion("0.1.0")
        .setState(state)
        .setHeardUnixNano(NOW_UNIX_NANOS)
        .addStores(
            ClusterStore.newBuilder()
                .setName("logs")
                .setAppliedOffset(applied)
                .setCheckpointedOffset(applied - 10)
                .setLagFrames(START + 500 - applied)
                .setSizeBytes(1_500_000_000));
  }

  private static KafkaReplica.Builder replica(int broker) {
    return KafkaReplica.newBuilder().setBrokerId(broker).setRack("z" + broker);
  }

  /** A zone is lost; one server has not yet reached the jump in the offsets. */
  private static ClusterStatus.Builder cluster() {
    return ClusterStatus.newBuilder()
        .addServers(server("a", ClusterServer.State.STATE_READY, START + 498).setIsSelf(true))
        .addServers(
            server("b", ClusterServer.State.STATE_BEHIND, 70)
                .setLagNanos(42_000_000_000L)
                .setTrouble("disk full"))
        .addServers(server("c", ClusterServer.State.STATE_SILENT, START + 100))
        .setVersion(2)
        .setLeaseHolder("a")
        .setLeaseEpoch(8)
        .setLeaseUnixNano(NOW_UNIX_NANOS - 60_000_000_000L)
        .setKafka(
            KafkaStatus.newBuilder()
                .setTopic("heliograph")
                .setStartOffset(START)
                .setEndOffset(START + 500)
                .setMinInSyncReplicas(2)
                .addReplicas(replica(1).setAddress("k1:9092").setIsLeader(true).setIsInSync(true))
                .addReplicas(replica(2).setAddress("k2:9092").setIsInSync(true))
                .addReplicas(replica(3)));
  }

  private int run(ClusterStatus.Builder cluster, String... arguments) {
    console.api.answer(
        AdminServiceGrpc.getGetStatusMethod(),
        GetStatusResponse.newBuilder().setCluster(cluster).build());
    return console.run(arguments);
  }

  @Test
  void cluster_is_shown_as_servers_lease_kafka_and_stores() {
    assertThat(run(cluster(), "servers")).isZero();

    assertThat(console.out())
        .isEqualTo(
            """
            SERVER  STATE       LAG  ROLE                 LAST SEEN, UTC  VERSION  ADDRESS
            a       ready      none  leader, this server  11-14 22:13:20  0.1.0    http://a:4319
            b       behind  42.00 s                       11-14 22:13:20  0.1.0    http://b:4319
            c       silent                                11-14 22:13:20  0.1.0    http://c:4319
            Cluster version 2

            Lease
            held by a since 2023-11-14 22:12:20 UTC, epoch 8

            Kafka
            topic heliograph, offsets 1099511627776 to 1099511628275, 2 of 3 replicas in sync, 2 needed
            BROKER  STATE        RACK  ADDRESS
                 1  leader       z1    k1:9092
                 2  in sync      z2    k2:9092
                 3  out of sync  z3    gone

            Store offsets
            SERVER  STORE  SEARCHABLE BELOW  ON DISK BELOW      BACKLOG    SIZE
            a       logs      1099511628274  1099511628264     2 frames  1.5 GB
            b       logs                 70             60  catching up  1.5 GB
            c       logs      1099511627876  1099511627866               1.5 GB

            Backups
            none: no object store is configured
            """);
    assertThat(console.err()).isEqualTo("b: disk full\n");
  }

  @Test
  void unfinished_upgrade_names_the_servers_that_hold_it_back() {
    assertThat(run(cluster().addOlderServers("b").addOlderServers("c"), "servers")).isZero();

    assertThat(console.err()).containsPattern("the upgrade is unfinished.*: b, c\n");
  }

  @Test
  void problems_that_stop_writes_and_alerts_are_reported_with_json_too() {
    ClusterStatus.Builder cluster = cluster().clearLeaseHolder();
    cluster.getKafkaBuilder().getReplicasBuilder(1).setIsInSync(false);

    assertThat(run(cluster, "servers", "-o", "json")).isZero();

    assertThat(console.outLines()).singleElement().asString().contains("\"leaseEpoch\":\"8\"");
    assertThat(console.err())
        .startsWith(
            "too few in-sync Kafka replicas: 1 (expected: >= 2): exports cannot be acknowledged\n")
        .contains("no server holds the lease");
  }

  @Test
  void unresponsive_kafka_has_no_offsets_and_no_replicas() {
    ClusterStatus.Builder cluster = cluster();
    cluster.getKafkaBuilder().clearReplicas();

    assertThat(run(cluster, "servers")).isZero();

    assertThat(console.out()).contains("topic heliograph, no response").doesNotContain("BROKER");
    assertThat(console.err()).startsWith("Kafka is unreachable");
  }

  private static BackupStatus.Builder backup(long ageSeconds) {
    return BackupStatus.newBuilder()
        .setSnapshotUnixNano(NOW_UNIX_NANOS - ageSeconds * 1_000_000_000L)
        .setLogUnixNano(NOW_UNIX_NANOS - ageSeconds * 100_000_000L);
  }

  private static ShardStatus.Builder shard(int number, BackupStatus.Builder... backups) {
    ClusterStatus.Builder cluster = cluster();
    cluster.getServersBuilder(1).clearTrouble();
    for (int i = 0; i < backups.length; i++) {
      cluster.getServersBuilder(i).setBackup(backups[i]);
    }
    return ShardStatus.newBuilder().setNumber(number).setCluster(cluster);
  }

  private int run(ShardStatus.Builder... shards) {
    GetStatusResponse.Builder status =
        GetStatusResponse.newBuilder().setCluster(shards[0].getCluster());
    Stream.of(shards).forEach(status::addShards);
    console.api.answer(AdminServiceGrpc.getGetStatusMethod(), status.build());
    return console.run("servers");
  }

  @Test
  void backups_show_the_newest_snapshot_and_the_errors_of_running_servers() {
    int status =
        run(
            shard(0, backup(4_000), backup(45), backup(1).addErrors("of a silent server")),
            shard(1, backup(600), backup(4_200).addErrors("snapshot: access denied")),
            shard(2, backup(30_000)),
            shard(3, BackupStatus.newBuilder()),
            shard(4));

    assertThat(status).isZero();
    assertThat(console.out())
        .endsWith(
            """
            Backups
            SHARD  NEWEST SNAPSHOT  LOG UPLOADED  OBJECT STORE
                0  45 s ago         4 s ago       no errors
                1  10 min ago       60 s ago      errors on b
                2  8 h ago          50 min ago    no errors
                3  none             none          no errors
                4  unknown          unknown       not reported
            """);
    assertThat(console.err()).isEqualTo("shard 1: b: object store: snapshot: access denied\n");
  }

  @Test
  void unavailable_shard_fails_the_command() {
    ShardStatus.Builder unavailable =
        ShardStatus.newBuilder().setNumber(2).setFailure("connection refused");

    assertThat(run(shard(0), shard(1).setWriteError("no such topic"), unavailable))
        .isEqualTo(ExitStatus.FAILED);

    assertThat(console.out()).containsPattern("2 +unavailable");
    assertThat(console.err())
        .isEqualTo(
            """
            shard 1 cannot be written, so exports are rejected: no such topic
            shard 2 is unavailable, so results are incomplete: connection refused
            """);
  }

  @Test
  void single_server_reports_that_it_is_not_in_a_cluster() {
    console.api.answer(
        AdminServiceGrpc.getGetStatusMethod(), GetStatusResponse.getDefaultInstance());

    assertThat(console.run("servers")).isEqualTo(ExitStatus.NOT_FOUND);

    assertThat(console.out()).isEmpty();
    assertThat(console.err()).startsWith("this server is not in a cluster");
  }

  @Test
  void shard_without_a_ready_replica_fails_the_command() {
    ShardStatus.Builder behind = shard(1);
    behind.getClusterBuilder().getServersBuilder(0).setState(ClusterServer.State.STATE_BEHIND);

    assertThat(run(shard(0), behind)).isEqualTo(ExitStatus.FAILED);
  }
}
