package io.heliograph.server.mode;

import io.heliograph.api.v1.BackupStatus;
import io.heliograph.api.v1.ClusterServer;
import io.heliograph.api.v1.ClusterStatus;
import io.heliograph.api.v1.ClusterStore;
import io.heliograph.api.v1.KafkaReplica;
import io.heliograph.api.v1.KafkaStatus;
import io.heliograph.cluster.ArchiveHealth;
import io.heliograph.cluster.LeaseState;
import io.heliograph.cluster.Member;
import io.heliograph.cluster.ServerReport;
import io.heliograph.kafkalog.KafkaIngestLog;
import io.heliograph.kafkalog.TopicState;
import java.util.List;

/** Converts the state of the cluster and its topic to API messages. */
final class ClusterReport {

  private ClusterReport() {}

  static ClusterStatus.Builder of(List<Member> members, String ownName, LeaseState lease) {
    return ClusterStatus.newBuilder()
        .addAllServers(members.stream().map(member -> server(member, ownName)).toList())
        .setLeaseHolder(lease.holder())
        .setLeaseEpoch(lease.epoch())
        .setLeaseUnixNano(lease.sinceUnixNanos());
  }

  private static ClusterServer server(Member member, String ownName) {
    ServerReport report = member.report();
    ClusterServer.Builder server = ClusterServer.newBuilder();
    member.details().archive().map(ClusterReport::backup).ifPresent(server::setBackup);
    return server
        .setName(member.name())
        .setAddress(report.identity().address())
        .setVersion(report.identity().version())
        .setStartUnixNano(report.identity().startUnixNanos())
        .setHeardUnixNano(member.heardUnixNanos())
        .setState(state(member.state()))
        .setIsSelf(member.name().equals(ownName))
        .setIsReceiver(member.isReceiver())
        .setLagNanos(report.lag().toNanos())
        .setTrouble(report.failure())
        .addAllStores(report.stores().stream().map(ClusterReport::store).toList())
        .build();
  }

  private static BackupStatus backup(ArchiveHealth archive) {
    return BackupStatus.newBuilder()
        .setSnapshotUnixNano(archive.snapshotUnixNanos())
        .setLogUnixNano(archive.logUnixNanos())
        .addAllErrors(archive.errors())
        .build();
  }

  private static ClusterServer.State state(Member.State state) {
    return switch (state) {
      case READY -> ClusterServer.State.STATE_READY;
      case BEHIND -> ClusterServer.State.STATE_BEHIND;
      case STOPPED -> ClusterServer.State.STATE_STOPPED;
      case SILENT -> ClusterServer.State.STATE_SILENT;
    };
  }

  private static ClusterStore store(ServerReport.Store store) {
    return ClusterStore.newBuilder()
        .setName(store.name())
        .setAppliedOffset(store.appliedOffset())
        .setCheckpointedOffset(store.checkpointedOffset())
        .setLagFrames(store.lagFrames())
        .setSizeBytes(store.sizeBytes())
        .build();
  }

  static KafkaStatus kafka(String topic, KafkaIngestLog log) {
    List<TopicState.Replica> replicas =
        log.topicState().map(TopicState::replicas).orElse(List.of());
    return KafkaStatus.newBuilder()
        .setTopic(topic)
        .setStartOffset(log.startOffset(0))
        .setEndOffset(log.endOffset(0))
        .setMinInSyncReplicas(log.minInSyncReplicas())
        .addAllReplicas(replicas.stream().map(ClusterReport::replica).toList())
        .build();
  }

  private static KafkaReplica replica(TopicState.Replica replica) {
    return KafkaReplica.newBuilder()
        .setBrokerId(replica.brokerId())
        .setAddress(replica.address())
        .setRack(replica.rack())
        .setIsLeader(replica.isLeader())
        .setIsInSync(replica.isInSync())
        .build();
  }
}
