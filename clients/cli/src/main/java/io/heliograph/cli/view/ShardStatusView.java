package io.heliograph.cli.view;

import io.heliograph.api.v1.ClusterServer;
import io.heliograph.api.v1.GetStatusResponse;
import io.heliograph.api.v1.ShardStatus;
import io.heliograph.api.v1.StoreStatus;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints a cluster's shards, with their replicas, lag and skew. Immutable. */
public record ShardStatusView(GetStatusResponse status) {

  public void show(Page page) {
    page.table(shards());
    page.line(
        "skew (largest shard / mean): "
            + String.join(
                ", ", status.getStoresList().stream().map(ShardStatusView::skew).toList()));
    for (ShardStatus shard : status.getShardsList()) {
      if (shard.getNumber() != 0 && shard.getFailure().isEmpty()) {
        page.title("Servers of shard " + shard.getNumber());
        page.table(new ClusterView(shard.getCluster()).servers());
      }
    }
    page.title("Front servers (shard 0)");
    new ClusterView(status.getCluster()).show(page);
  }

  /**
   * The shards' problems, except those of the front servers. The caller must escape the strings.
   */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    for (ShardStatus shard : status.getShardsList()) {
      String name = "shard " + shard.getNumber();
      if (!shard.getWriteError().isEmpty()) {
        warnings.add(
            name + " cannot be written, so exports are rejected: " + shard.getWriteError());
      }
      if (!shard.getFailure().isEmpty()) {
        warnings.add(name + " is unavailable, so results are incomplete: " + shard.getFailure());
      } else if (shard.getNumber() != 0) {
        ClusterView view = new ClusterView(shard.getCluster());
        view.kafkaWarning().ifPresent(warning -> warnings.add(name + ": " + warning));
        view.serverWarnings().forEach(warning -> warnings.add(name + ": " + warning));
      }
    }
    return warnings;
  }

  private Table shards() {
    Table table =
        new Table(
            ">SHARD",
            "READY",
            ">LAG",
            ">SPANS",
            ">LOG RECORDS",
            ">DATA POINTS",
            ">SIZE",
            "~LARGEST TARGET");
    for (ShardStatus shard : status.getShardsList()) {
      String number = Integer.toString(shard.getNumber());
      if (!shard.getFailure().isEmpty()) {
        table.row(number, "unavailable", "", "", "", "", "", "");
        continue;
      }
      List<ClusterServer> servers = shard.getCluster().getServersList();
      long ready =
          servers.stream().filter(one -> one.getState() == ClusterServer.State.STATE_READY).count();
      long lagNanos =
          servers.stream()
              .filter(ClusterView::hasRecentHeartbeat)
              .mapToLong(ClusterServer::getLagNanos)
              .max()
              .orElse(0);
      table.row(
          number,
          ready + " of " + servers.size(),
          lagNanos == 0 ? "none" : Formats.duration(lagNanos),
          items(shard, "traces"),
          items(shard, "logs"),
          items(shard, "metrics"),
          ClusterView.size(
              shard.getStoresList().stream().mapToLong(StoreStatus::getSizeBytes).sum()),
          shard.getLargestTargetsList().stream()
              .findFirst()
              .map(target ->
                  Formats.printable(target.getName()) + ": " + target.getSeriesCount() + " series")
              .orElse(""));
    }
    return table;
  }

  private static String items(ShardStatus shard, String signal) {
    return Long.toString(
        shard.getStoresList().stream()
            .filter(store -> store.getSignal().equals(signal))
            .mapToLong(StoreStatus::getItemCount)
            .sum());
  }

  private static String skew(StoreStatus store) {
    return Formats.printable(store.getSignal())
        + (store.getShardSkew() == 0
            ? " none"
            : String.format(Locale.ROOT, " %.2f", store.getShardSkew()));
  }
}
