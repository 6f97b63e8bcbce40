package io.heliograph.cli;

import io.heliograph.api.v1.GetHostRequest;
import io.heliograph.api.v1.GetHostResponse;
import io.heliograph.api.v1.Host;
import io.heliograph.api.v1.ListHostsRequest;
import io.heliograph.api.v1.ListHostsResponse;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.FilterOptions;
import io.heliograph.cli.option.LimitOption;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Link;
import io.heliograph.cli.view.HostTables;
import io.heliograph.client.HeliographClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph hosts [NAME]}. */
@Command(
    name = "hosts",
    description = "Lists hosts or pods with their usage at the end of the range, or shows one.")
final class HostsCommand extends ServerCommand {

  @Mixin private final RangeOptions range = new RangeOptions(environment);
  @Mixin private final LimitOption limit = new LimitOption(output);
  @Mixin final FilterOptions filter = new FilterOptions(server);

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "show this host, pod or NAMESPACE/POD (default range: the last hour)")
  private @Nullable String name;

  @Option(names = "--pods", description = "list Kubernetes pods instead of hosts")
  private boolean listsPods;

  @Option(names = "--service", paramLabel = "NAME", description = "only those running this service")
  private String service = "";

  @Option(
      names = "--sort",
      paramLabel = "KEY",
      description =
          "name, or a measure such as memory_bytes (default: nearly full ones, then by CPU)")
  private String order = "";

  @Option(names = "--cluster", paramLabel = "NAME", description = "the Kubernetes cluster of NAME")
  private String cluster = "";

  @Option(names = "--pod-namespace", hidden = true, description = "as in NAMESPACE/POD")
  private String podNamespace = "";

  @Option(names = "--environment", paramLabel = "NAME", description = "exclude other environments")
  private String deployment = "";

  HostsCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect()) {
      return name == null ? list(client) : show(client, name);
    }
  }

  private int list(HeliographClient client) {
    ListHostsRequest request =
        ListHostsRequest.newBuilder()
            .setRange(range.range())
            .setPods(listsPods)
            .setService(service)
            .setOrderBy(order)
            .setEnvironment(deployment)
            .setLimit(limit.forRanking(HostTables.LIMIT_MAX))
            .build();
    ListHostsResponse response = client.hostService().listHosts(request);
    output.printList(
        response.getHostsList(),
        response.getTotalCount(),
        page -> HostTables.list(request, response, page));
    output.link(link(listsPods));
    return output.found(
        response.getHostsCount(), "no " + (listsPods ? "pods" : "hosts") + " in the time range");
  }

  private int show(HeliographClient client, String qualifiedName) {
    int slash = qualifiedName.indexOf('/');
    GetHostResponse response =
        client
            .hostService()
            .getHost(
                GetHostRequest.newBuilder()
                    .setName(qualifiedName.substring(slash + 1))
                    .setNamespace(slash < 0 ? podNamespace : qualifiedName.substring(0, slash))
                    .setCluster(cluster)
                    .setPod(listsPods || slash >= 0)
                    .setRange(range.range())
                    .setEnvironment(deployment)
                    .build());
    output.print(List.of(response), page -> HostTables.details(response, page));
    Host host = response.getHost();
    output.link(
        link(host.getPod())
            .with("cluster", host.getCluster())
            .with("namespace", host.getNamespace())
            .with("name", host.getName()));
    return ExitStatus.FOUND;
  }

  private Link link(boolean isOfPods) {
    return Link.to("hosts").during(range.range()).with("view", isOfPods ? "pods" : "");
  }
}
