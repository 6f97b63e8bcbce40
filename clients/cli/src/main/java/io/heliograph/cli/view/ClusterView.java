package io.heliograph.cli.view;

import io.heliograph.api.v1.ClusterServer;
import io.heliograph.api.v1.ClusterStatus;
import io.heliograph.api.v1.ClusterStore;
import io.heliograph.api.v1.KafkaReplica;
import io.heliograph.api.v1.KafkaStatus;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Prints a cluster's servers, lease, stores and Kafka status. Immutable. */
public record ClusterView(ClusterStatus cluster) {

  /**
   * Offsets jump by a multiple of 2^40 when data moves to a new topic. Such a jump is not a frame
   * count.
   */
  private static final long JUMP_FRAMES = 1L << 39;

  private static final List<String> SIZE_UNITS = List.of("kB", "MB", "GB", "TB");

  public void show(Page page) {
    page.table(servers());
    page.line("Cluster version " + cluster.getVersion());
    page.title("Lease");
    page.line(lease());
    page.title("Kafka");
    page.line(topic());
    if (cluster.getKafka().getReplicasCount() > 0) {
      page.table(replicas());
    }
    page.title("Store offsets");
    page.table(stores());
  }

  /**
   * Returns the problems that block writes or alerting, and each server's full error message. The
   * caller must escape the strings.
   */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    kafkaWarning().ifPresent(warnings::add);
    if (cluster.getLeaseHolder().isEmpty()) {
      warnings.add(
          "no server holds the lease: rule results and incidents are not written, and no notifications are sent");
    }
    if (cluster.getOlderServersCount() > 0) {
      warnings.add(
          "the upgrade is unfinished, so new features and uploads of upgraded servers wait for: "
              + String.join(", ", cluster.getOlderServersList()));
    }
    warnings.addAll(serverWarnings());
    return warnings;
  }

  Optional<String> kafkaWarning() {
    KafkaStatus kafka = cluster.getKafka();
    if (kafka.getReplicasCount() == 0) {
      return Optional.of("Kafka is unreachable from this server: it cannot acknowledge exports");
    } else if (kafka.getReplicasList().stream().noneMatch(KafkaReplica::getIsLeader)) {
      return Optional.of("the Kafka partition has no leader: exports cannot be acknowledged");
    } else if (inSync() < kafka.getMinInSyncReplicas()) {
      return Optional.of(
          "too few in-sync Kafka replicas: "
              + inSync()
              + " (expected: >= "
              + kafka.getMinInSyncReplicas()
              + "): exports cannot be acknowledged");
    }
    return Optional.empty();
  }

  List<String> serverWarnings() {
    return cluster.getServersList().stream()
        .filter(server -> !server.getTrouble().isEmpty())
        .map(server -> server.getName() + ": " + server.getTrouble())
        .toList();
  }

  Table servers() {
    Table table =
        new Table("~SERVER", "STATE", ">LAG", "ROLE", "LAST SEEN, UTC", "~VERSION", "~ADDRESS");
    for (ClusterServer server : cluster.getServersList()) {
      table.row(
          Formats.printable(server.getName()),
          state(server),
          lag(server),
          role(server),
          Formats.timeSeconds(server.getHeardUnixNano()).substring("yyyy-".length()),
          Formats.printable(server.getVersion()),
          Formats.printable(server.getAddress()));
    }
    return table;
  }

  private static String state(ClusterServer server) {
    return switch (server.getState()) {
      case STATE_READY -> "ready";
      case STATE_BEHIND -> "behind";
      case STATE_STOPPED -> "stopped";
      case STATE_SILENT -> "silent";
      case STATE_UNSPECIFIED, UNRECOGNIZED -> "unknown";
    };
  }

  /** Returns whether a server is sending heartbeats. If not, its last status is stale. */
  static boolean hasRecentHeartbeat(ClusterServer server) {
    return server.getState() != ClusterServer.State.STATE_SILENT
        && server.getState() != ClusterServer.State.STATE_STOPPED;
  }

  private static String lag(ClusterServer server) {
    if (!hasRecentHeartbeat(server)) {
      return "";
    }
    return server.getLagNanos() == 0 ? "none" : Formats.duration(server.getLagNanos());
  }

  private String role(ClusterServer server) {
    List<String> roles = new ArrayList<>();
    if (server.getName().equals(cluster.getLeaseHolder())) {
      roles.add("leader");
    }
    if (server.getIsReceiver()) {
      roles.add("receiver");
    }
    if (server.getIsSelf()) {
      roles.add("this server");
    }
    return String.join(", ", roles);
  }

  private String lease() {
    if (cluster.getLeaseHolder().isEmpty()) {
      return "not held";
    }
    return String.format(
        Locale.ROOT,
        "held by %s since %s UTC, epoch %d",
        Formats.printable(cluster.getLeaseHolder()),
        Formats.timeSeconds(cluster.getLeaseUnixNano()),
        cluster.getLeaseEpoch());
  }

  private String topic() {
    KafkaStatus kafka = cluster.getKafka();
    String topic = "topic " + Formats.printable(kafka.getTopic());
    if (kafka.getReplicasCount() == 0) {
      return topic + ", no response";
    }
    return String.format(
        Locale.ROOT,
        "%s, %s, %d of %d replicas in sync, %d needed",
        topic,
        kafka.getEndOffset() > kafka.getStartOffset()
            ? "offsets " + kafka.getStartOffset() + " to " + (kafka.getEndOffset() - 1)
            : "empty",
        inSync(),
        kafka.getReplicasCount(),
        kafka.getMinInSyncReplicas());
  }

  private long inSync() {
    return cluster.getKafka().getReplicasList().stream().filter(KafkaReplica::getIsInSync).count();
  }

  private Table replicas() {
    Table table = new Table(">BROKER", "STATE", "~RACK", "~ADDRESS");
    for (KafkaReplica replica : cluster.getKafka().getReplicasList()) {
      table.row(
          Integer.toString(replica.getBrokerId()),
          replica.getIsLeader() ? "leader" : replica.getIsInSync() ? "in sync" : "out of sync",
          Formats.printable(replica.getRack()),
          replica.getAddress().isEmpty() ? "gone" : Formats.printable(replica.getAddress()));
    }
    return table;
  }

  private Table stores() {
    Table table =
        new Table("~SERVER", "~STORE", ">SEARCHABLE BELOW", ">ON DISK BELOW", ">BACKLOG", ">SIZE");
    for (ClusterServer server : cluster.getServersList()) {
      for (ClusterStore store : server.getStoresList()) {
        table.row(
            Formats.printable(server.getName()),
            Formats.printable(store.getName()),
            Long.toString(store.getAppliedOffset()),
            Long.toString(store.getCheckpointedOffset()),
            hasRecentHeartbeat(server) ? backlog(store.getLagFrames()) : "",
            size(store.getSizeBytes()));
      }
    }
    return table;
  }

  private static String backlog(long frames) {
    if (frames >= JUMP_FRAMES) {
      return "catching up";
    }
    return frames == 0 ? "none" : Formats.count(frames, "frame");
  }

  static String size(long bytes) {
    String text = bytes + " B";
    double amount = (double) bytes;
    for (int unit = 0; amount >= 1_000 && unit < SIZE_UNITS.size(); unit++) {
      amount /= 1_000;
      text = String.format(Locale.ROOT, "%.1f %s", amount, SIZE_UNITS.get(unit));
    }
    return text;
  }
}
