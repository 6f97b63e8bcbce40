package io.heliograph.cli;

import io.heliograph.api.v1.ListSlowQueriesRequest;
import io.heliograph.api.v1.SlowQuery;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.LimitConverter;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.view.PlanView;
import io.heliograph.client.HeliographClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code heliograph slow-queries}. */
@Command(
    name = "slow-queries",
    description = "Lists queries that were slow or stopped early, newest first.")
final class SlowQueriesCommand extends ServerCommand {

  @Option(
      names = "--limit",
      paramLabel = "N",
      converter = LimitConverter.class,
      description = "maximum number of queries (default: 100)")
  private int limit;

  SlowQueriesCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    ListSlowQueriesRequest request = ListSlowQueriesRequest.newBuilder().setLimit(limit).build();
    try (HeliographClient client = server.connect()) {
      List<SlowQuery> queries = client.adminService().listSlowQueries(request).getQueriesList();
      output.print(queries, page -> page.table(PlanView.slowQueries(queries)));
      return output.found(queries.size(), "no slow queries since the server started");
    }
  }
}
