package io.heliograph.cli;

import io.heliograph.api.v1.ExplainRequest;
import io.heliograph.api.v1.ExplainResponse;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.FilterOptions;
import io.heliograph.cli.option.LimitConverter;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.query.Selections;
import io.heliograph.cli.view.ExplanationView;
import io.heliograph.client.HeliographClient;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph explain QUERY}. */
@Command(
    name = "explain",
    description =
        "Shows the attributes that distinguish matching spans or log records from the rest.")
final class ExplainCommand extends ServerCommand {

  private static final Duration DEFAULT_RANGE = Duration.ofHours(1);

  @Mixin private final RangeOptions range = new RangeOptions(environment);
  @Mixin final FilterOptions filter = new FilterOptions(server);

  @Parameters(
      paramLabel = "QUERY",
      description = "TraceQL for spans, such as '{ status = error }'; otherwise a log search")
  private String query = "";

  @Option(
      names = "--against",
      paramLabel = "QUERY",
      description = "baseline query (default: all other items in the time range)")
  private String baseline = "";

  @Option(
      names = "--like-operations",
      description = "compare only spans with the selection's most frequent names; needs --against")
  private boolean likeOperations;

  @Option(
      names = "--limit",
      paramLabel = "N",
      converter = LimitConverter.class,
      description = "maximum number of attributes (default: 20)")
  private int limit;

  ExplainCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    ExplainRequest.Builder request =
        Selections.explain(query, baseline, range.boundedRange(DEFAULT_RANGE)).setLimit(limit);
    if (likeOperations) {
      if (!request.getSpans().hasBaseline()) {
        throw rejection("--like-operations needs a TraceQL query and --against");
      }
      request.getSpansBuilder().setLikeOperations(true);
    }
    try (HeliographClient client = server.connect()) {
      ExplainResponse response = client.correlationService().explain(request.build());
      output.print(
          List.of(response), page -> ExplanationView.print(response, request.hasSpans(), page));
      return ExitStatus.found(response.getAttributesCount() > 0);
    }
  }
}
