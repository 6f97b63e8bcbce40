package io.heliograph.cli;

import io.heliograph.api.v1.ListPodsRequest;
import io.heliograph.api.v1.ListPodsResponse;
import io.heliograph.api.v1.PodServiceGrpc;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.LimitOption;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.view.PodTables;
import io.heliograph.client.HeliographClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph pods SERVICE}. */
@Command(
    name = "pods",
    description = "Shows a service's Kubernetes pods at the end of the range, and their events.")
final class PodsCommand extends ServerCommand {

  @Mixin private final RangeOptions range = new RangeOptions(environment);
  @Mixin private final LimitOption limit = new LimitOption(output);

  @Parameters(paramLabel = "SERVICE", description = "a service, or a workload without telemetry")
  private String service = "";

  @Option(names = "--environment", paramLabel = "NAME", description = "exclude other environments")
  private String deployment = "";

  PodsCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    ListPodsRequest request =
        ListPodsRequest.newBuilder()
            .setService(service)
            .setEnvironment(deployment)
            .setEndUnixNano(range.range().getEndUnixNano())
            .setLimit(limit.forRanking(PodTables.LIMIT_MAX))
            .build();
    try (HeliographClient client = server.connect()) {
      ListPodsResponse response = client.stub(PodServiceGrpc::newBlockingStub).listPods(request);
      output.print(List.of(response), page -> PodTables.print(response, page));
      return output.found(
          response.getPodsCount() + response.getWorkloadsCount(),
          "no Kubernetes pods of this service");
    }
  }
}
