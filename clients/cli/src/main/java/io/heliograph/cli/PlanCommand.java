package io.heliograph.cli;

import io.heliograph.api.v1.GetQueryPlanRequest;
import io.heliograph.api.v1.GetQueryPlanResponse;
import io.heliograph.api.v1.QueryLanguage;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.view.PlanView;
import io.heliograph.client.HeliographClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code heliograph plan LANGUAGE QUERY}. */
@Command(
    name = "plan",
    description = "Shows a query's execution plan and how much data it would read.")
final class PlanCommand extends ServerCommand {

  /** A query language. */
  enum Language {
    /** The log search syntax. */
    SEARCH(QueryLanguage.QUERY_LANGUAGE_SEARCH),
    TRACEQL(QueryLanguage.QUERY_LANGUAGE_TRACEQL),
    LOGQL(QueryLanguage.QUERY_LANGUAGE_LOGQL),
    PROMQL(QueryLanguage.QUERY_LANGUAGE_PROMQL);

    private final QueryLanguage message;

    Language(QueryLanguage message) {
      this.message = message;
    }
  }

  @Mixin private final RangeOptions range = new RangeOptions(environment);

  @Parameters(
      index = "0",
      paramLabel = "LANGUAGE",
      description = "search (the syntax of 'logs'), traceql, logql or promql")
  private Language language = Language.SEARCH;

  @Parameters(
      index = "1",
      paramLabel = "QUERY",
      description = "the query, quoted as one shell argument")
  private String query = "";

  PlanCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    GetQueryPlanRequest request =
        GetQueryPlanRequest.newBuilder()
            .setLanguage(language.message)
            .setQuery(query)
            .setRange(range.range())
            .build();
    try (HeliographClient client = server.connect()) {
      GetQueryPlanResponse plan = client.adminService().getQueryPlan(request);
      output.print(
          List.of(plan), page -> PlanView.print(plan.getQuery(), plan.getStepsList(), page));
      return ExitStatus.FOUND;
    }
  }
}
