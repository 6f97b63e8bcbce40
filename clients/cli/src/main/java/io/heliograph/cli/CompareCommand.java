package io.heliograph.cli;

import io.heliograph.api.v1.CompareTracesRequest;
import io.heliograph.api.v1.CompareTracesResponse;
import io.heliograph.api.v1.TraceCohort;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.LimitConverter;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Completeness;
import io.heliograph.cli.text.Link;
import io.heliograph.cli.view.ComparisonView;
import io.heliograph.client.HeliographClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph compare ID [ID]}. */
@Command(
    name = "compare",
    description =
        "Compares the calls of a trace with those of another trace, or of similar traces.")
final class CompareCommand extends ServerCommand {

  @Mixin private final RangeOptions range = new RangeOptions(environment);

  @Parameters(index = "0", paramLabel = "ID", description = "trace ID")
  private String traceId = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "OTHER",
      description =
          "ID of the trace to compare with (default: traces with the same root, within an hour)")
  private String other = "";

  @Option(
      names = "--against",
      paramLabel = "QUERY",
      description = "compare with the traces that match this TraceQL query")
  private String query = "";

  @Option(
      names = "--limit",
      paramLabel = "N",
      converter = LimitConverter.class,
      description = "maximum number of other traces (default: 100)")
  private int limit;

  CompareCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect()) {
      CompareTracesResponse response = client.traceService().compareTraces(request());
      if (response.getTraceCount() == 0) {
        output
            .notices()
            .print(Completeness.nothing("no other trace to compare with (--since, --against)"));
      } else {
        output.print(List.of(response), page -> ComparisonView.print(response, page));
      }
      output.link(Link.to("trace", traceId));
      return ExitStatus.found(response.getTraceCount() > 0);
    }
  }

  private CompareTracesRequest request() {
    CompareTracesRequest.Builder request = CompareTracesRequest.newBuilder().setTraceId(traceId);
    if (!other.isEmpty()) {
      return request.setOtherTraceId(other).build();
    }
    TraceCohort.Builder cohort = TraceCohort.newBuilder().setQuery(query).setLimit(limit);
    if (range.isGiven()) {
      cohort.setRange(range.range());
    }
    return request.setCohort(cohort).build();
  }
}
