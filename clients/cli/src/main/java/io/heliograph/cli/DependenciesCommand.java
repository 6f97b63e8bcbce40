package io.heliograph.cli;

import io.heliograph.api.v1.GraphNode;
import io.heliograph.api.v1.ListDependenciesRequest;
import io.heliograph.api.v1.ListDependenciesResponse;
import io.heliograph.api.v1.RankStatementsRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.FilterOptions;
import io.heliograph.cli.option.LimitOption;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.query.DependencyReport;
import io.heliograph.cli.query.DependencyType;
import io.heliograph.cli.query.States;
import io.heliograph.cli.text.Link;
import io.heliograph.cli.view.DependencyViews;
import io.heliograph.client.HeliographClient;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph dependencies [NAME]}. */
@Command(
    name = "dependencies",
    description = "Lists databases, queues and external hosts, or shows one of them.")
final class DependenciesCommand extends ServerCommand {

  private static final Duration DEFAULT_RANGE = Duration.ofHours(1);
  private static final int DEFAULT_STATEMENTS = 20;

  @Mixin private final RangeOptions range = new RangeOptions(environment);
  @Mixin private final LimitOption limit = new LimitOption(output);
  @Mixin final FilterOptions filter = new FilterOptions(server);

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "show its callers, statements, N+1 patterns and queue delay")
  private @Nullable String name;

  @Option(
      names = "--type",
      paramLabel = "TYPE",
      description = "database, queue or external, if several have that name")
  private @Nullable DependencyType type;

  @Option(
      names = "--environment",
      paramLabel = "NAME",
      description = "count only the calls of this deployment environment")
  private String deployment = "";

  @Option(names = "--exact", description = "read all calls instead of sampling large ranges")
  private boolean isExact;

  DependenciesCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    TimeRange times = range.boundedRange(DEFAULT_RANGE);
    try (HeliographClient client = server.connect()) {
      return name == null ? list(client, times) : show(client, name, times);
    }
  }

  private int list(HeliographClient client, TimeRange times) {
    ListDependenciesResponse response =
        client
            .dependencyService()
            .listDependencies(
                ListDependenciesRequest.newBuilder()
                    .setRange(times)
                    .setEnvironment(deployment)
                    .setLimit(limit.forRanking(DependencyViews.LIMIT_MAX))
                    .build());
    output.printList(
        response.getDependenciesList(),
        response.getTotal(),
        page ->
            DependencyViews.list(
                response, States.ofDependencies(client, deployment, range.range()), times, page));
    output.link(Link.to("dependencies").during(times).with("env", deployment));
    return output.found(
        response.getDependenciesCount(),
        "no calls to a database, queue or external host in the time range");
  }

  private int show(HeliographClient client, String dependency, TimeRange times) {
    DependencyReport report =
        DependencyReport.fetch(
            client,
            RankStatementsRequest.newBuilder()
                .setName(dependency)
                .setType(type == null ? GraphNode.Type.TYPE_UNSPECIFIED : type.node())
                .setRange(times)
                .setEnvironment(deployment)
                .setLimit(limit.given() == 0 ? DEFAULT_STATEMENTS : limit.given())
                .setExact(isExact)
                .build());
    output.print(report.responses(), page -> DependencyViews.print(report, times, page));
    Link link =
        DependencyType.of(report.metrics().getDependency().getNode().getType())
            .map(found -> Link.to("dependencies", found.toString()))
            .orElseGet(() -> Link.to("dependencies"));
    output.link(link.during(times).with("name", dependency).with("env", deployment));
    return ExitStatus.found(true);
  }
}
