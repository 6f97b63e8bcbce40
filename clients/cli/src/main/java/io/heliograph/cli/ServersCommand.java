package io.heliograph.cli;

import io.heliograph.api.v1.GetStatusResponse;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.view.BackupView;
import io.heliograph.cli.view.ClusterView;
import io.heliograph.cli.view.ShardStatusView;
import io.heliograph.client.HeliographClient;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** {@code heliograph servers}. */
@Command(
    name = "servers",
    description =
        "Shows the servers of a cluster: lag, leader, store offsets and backups. Fails if a shard is unavailable.")
final class ServersCommand extends ServerCommand {

  ServersCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect()) {
      GetStatusResponse status = client.status();
      if (!status.hasCluster()) {
        output.notices().print("this server is not in a cluster: its ingest log is on local disk");
        return ExitStatus.NOT_FOUND;
      }
      print(status);
      boolean isAvailable =
          status.getShardsList().stream().allMatch(shard -> shard.getFailure().isEmpty());
      return isAvailable ? ExitStatus.FOUND : ExitStatus.FAILED;
    }
  }

  private void print(GetStatusResponse status) {
    ShardStatusView shards = new ShardStatusView(status);
    ClusterView cluster = new ClusterView(status.getCluster());
    BackupView backups = new BackupView(status);
    boolean isSharded = status.getShardsCount() > 0;
    Consumer<Page> servers = isSharded ? shards::show : cluster::show;
    output.print(
        isSharded ? status.getShardsList() : List.of(status.getCluster()),
        servers.andThen(backups::show));
    Stream.of(shards.warnings(), cluster.warnings(), backups.warnings())
        .flatMap(List::stream)
        .forEach(output.notices()::print);
  }
}
