package io.heliograph.cli.shard;

import io.heliograph.api.v1.ChangeShardsRequest;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.client.HeliographClient;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph shards remove NUMBER...}. */
@Command(
    name = "remove",
    description =
        "Stops sending new data to shards. Keep their servers running until they leave the map.")
final class RemoveShardsCommand extends ServerCommand {

  @Parameters(paramLabel = "NUMBER", arity = "1..*", description = "number of a shard")
  private List<Integer> removed = new ArrayList<>();

  @Option(
      names = "--discard-data",
      description = "give up their data for good, so that they leave the map at once")
  private boolean isDiscarding;

  RemoveShardsCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect()) {
      ChangeShardsRequest request =
          ChangeShardsRequest.newBuilder()
              .addAllRemove(removed)
              .setDiscardData(isDiscarding)
              .build();
      new ShardMapView(client.clusterService().changeShards(request).getMap()).print(output);
      return ExitStatus.FOUND;
    }
  }
}
