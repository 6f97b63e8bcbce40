package io.heliograph.cli.view;

import io.heliograph.api.v1.BackupStatus;
import io.heliograph.api.v1.ClusterServer;
import io.heliograph.api.v1.GetStatusResponse;
import io.heliograph.api.v1.ShardStatus;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Prints the age of each shard's backup, and its object store errors. Immutable. */
public record BackupView(GetStatusResponse status) {

  public void show(Page page) {
    page.title("Backups");
    if (!status.hasArchive() && shards().stream().allMatch(shard -> reporting(shard).isEmpty())) {
      page.line("none: no object store is configured");
      return;
    }
    Table table = new Table(">SHARD", "NEWEST SNAPSHOT", "LOG UPLOADED", "~OBJECT STORE");
    for (ShardStatus shard : shards()) {
      List<ClusterServer> servers = reporting(shard);
      String number = Integer.toString(shard.getNumber());
      if (servers.isEmpty()) {
        table.row(
            number,
            "unknown",
            "unknown",
            shard.getFailure().isEmpty() ? "not reported" : "unknown");
      } else {
        table.row(
            number,
            newest(servers, BackupStatus::getSnapshotUnixNano),
            newest(servers, BackupStatus::getLogUnixNano),
            objectStore(servers));
      }
    }
    page.table(table);
  }

  /** Each server's object store errors. The caller must escape the strings. */
  public List<String> warnings() {
    return shards().stream()
        .flatMap(shard -> reporting(shard).stream().flatMap(server -> errors(shard, server)))
        .toList();
  }

  private static Stream<String> errors(ShardStatus shard, ClusterServer server) {
    return server.getBackup().getErrorsList().stream()
        .map(error ->
            "shard %d: %s: object store: %s".formatted(shard.getNumber(), server.getName(), error));
  }

  /** A cluster without a shard map is shard 0. */
  private List<ShardStatus> shards() {
    return status.getShardsCount() > 0
        ? status.getShardsList()
        : List.of(ShardStatus.newBuilder().setCluster(status.getCluster()).build());
  }

  private static List<ClusterServer> reporting(ShardStatus shard) {
    return shard.getCluster().getServersList().stream()
        .filter(server -> server.hasBackup() && ClusterView.hasRecentHeartbeat(server))
        .toList();
  }

  /** The age of a time on the server that knows the newest, at that server's last heartbeat. */
  private static String newest(List<ClusterServer> servers, ToLongFunction<BackupStatus> time) {
    return servers.stream()
        .filter(server -> time.applyAsLong(server.getBackup()) != 0)
        .map(server ->
            Duration.ofNanos(server.getHeardUnixNano() - time.applyAsLong(server.getBackup())))
        .min(Comparator.naturalOrder())
        .map(age -> age(age) + " ago")
        .orElse("none");
  }

  private static String age(Duration age) {
    if (age.toMinutes() < 2) {
      return Math.max(0, age.toSeconds()) + " s";
    }
    return age.toHours() < 2 ? age.toMinutes() + " min" : age.toHours() + " h";
  }

  private static String objectStore(List<ClusterServer> servers) {
    List<String> failing =
        servers.stream()
            .filter(server -> server.getBackup().getErrorsCount() > 0)
            .map(server -> Formats.printable(server.getName()))
            .toList();
    return failing.isEmpty() ? "no errors" : "errors on " + String.join(", ", failing);
  }
}
