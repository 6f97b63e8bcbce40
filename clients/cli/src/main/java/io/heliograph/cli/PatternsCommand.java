package io.heliograph.cli;

import io.heliograph.api.v1.GetLogPatternsRequest;
import io.heliograph.api.v1.GetLogPatternsResponse;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.FilterOptions;
import io.heliograph.cli.option.LimitOption;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.query.LogQueryInput;
import io.heliograph.cli.text.Completeness;
import io.heliograph.cli.text.Link;
import io.heliograph.cli.view.PatternTable;
import io.heliograph.client.HeliographClient;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph patterns [QUERY]}. */
@Command(name = "patterns", description = "Lists log message patterns, most frequent first.")
final class PatternsCommand extends ServerCommand {

  @Mixin private final RangeOptions range = new RangeOptions(environment);
  @Mixin private final LimitOption limit = new LimitOption(output);
  @Mixin final FilterOptions filter = new FilterOptions(server);

  @Parameters(arity = "0..*", paramLabel = "QUERY", description = "log search, as for 'logs'")
  private List<String> query = new ArrayList<>();

  @Option(names = "--exact", description = "scan all records instead of sampling large results")
  private boolean isExact;

  PatternsCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    String text = String.join(" ", query);
    GetLogPatternsRequest.Builder request =
        GetLogPatternsRequest.newBuilder()
            .setRange(range.range())
            .setLimit(limit.given())
            .setExact(isExact)
            .setBuckets(PatternTable.BUCKETS);
    try (HeliographClient client = server.connect()) {
      GetLogPatternsResponse response =
          client
              .logService()
              .getLogPatterns(
                  (LogQueryInput.isLogql(text) ? request.setLogql(text) : request.setQuery(text))
                      .build());
      output.printList(
          response.getPatternsList(),
          response.getKinds(),
          page -> page.list(PatternTable.of(response)));
      output
          .toolPage()
          .ifPresent(page ->
              page.note(
                  Completeness.atLeast()
                      + response.getTotal()
                      + " records, "
                      + response.getKinds()
                      + " patterns"));
      if (!LogQueryInput.isLogql(text)) {
        output.link(Link.to("logs").during(request.getRange()).with("q", text));
      }
      return output.found(response.getPatternsCount(), "no log record matches");
    }
  }
}
