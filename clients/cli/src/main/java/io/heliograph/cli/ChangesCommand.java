package io.heliograph.cli;

import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.GetChangesResponse;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.option.DurationConverter;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.FilterOptions;
import io.heliograph.cli.option.LimitConverter;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Link;
import io.heliograph.cli.view.ChangesView;
import io.heliograph.cli.view.RootCauseView;
import io.heliograph.client.HeliographClient;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph changes [SERVICE [OPERATION]]}. */
@Command(
    name = "changes",
    description =
        "Compares recent rates, errors, durations, log messages and metrics with a " + "baseline.")
final class ChangesCommand extends ServerCommand {

  private static final Duration DEFAULT_RANGE = Duration.ofMinutes(15);

  @Mixin private final RangeOptions range = new RangeOptions(environment);
  @Mixin final FilterOptions filter = new FilterOptions(server);

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "SERVICE",
      description = "only this service")
  private String service = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "OPERATION",
      description = "only spans with this name")
  private String operation = "";

  @Option(
      names = "--against",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "baseline offset, such as 1d (default: the last healthy period before the "
              + "regression)")
  private @Nullable Duration baselineOffset;

  @Option(names = "--root-cause", description = "show only the likely root cause")
  private boolean showsOnlyCause;

  @Option(
      names = "--limit",
      paramLabel = "N",
      converter = LimitConverter.class,
      description = "maximum number of entries per list (default: 10)")
  private int limit;

  ChangesCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect()) {
      TimeRange bounded = range.boundedRange(DEFAULT_RANGE);
      if (showsOnlyCause) {
        return rootCause(client, bounded);
      }
      GetChangesResponse changes = client.correlationService().getChanges(request(bounded));
      output.print(List.of(changes), page -> ChangesView.print(changes, page));
      output.link(Link.to("services").during(bounded));
      return ExitStatus.found(ChangesView.isFound(changes));
    }
  }

  private int rootCause(HeliographClient client, TimeRange bounded) {
    if (!operation.isEmpty() || baselineOffset != null) {
      throw rejection("--root-cause takes neither an operation nor --against");
    }
    RootCause cause =
        client
            .correlationService()
            .findRootCause(
                FindRootCauseRequest.newBuilder().setService(service).setRange(bounded).build())
            .getRootCause();
    output.print(List.of(cause), page -> RootCauseView.print(cause, page));
    cause.getSuspectsList().stream()
        .flatMap(suspect -> suspect.getDetailsList().stream())
        .flatMap(evidence -> evidence.getTraceIdsList().stream())
        .findFirst()
        .ifPresent(id -> output.link("example trace", Link.to("trace", id)));
    output.link(Link.to().during(cause.getRange()));
    return ExitStatus.found(cause.getSuspectsCount() > 0);
  }

  private GetChangesRequest request(TimeRange bounded) {
    GetChangesRequest.Builder request =
        GetChangesRequest.newBuilder()
            .setService(service)
            .setOperation(operation)
            .setRange(bounded)
            .setLimit(limit)
            .setHealthyBaseline(baselineOffset == null);
    if (baselineOffset != null) {
      request.setBaseline(
          TimeRanges.of(
              bounded.getStartUnixNano() - baselineOffset.toNanos(),
              bounded.getEndUnixNano() - baselineOffset.toNanos()));
    }
    return request.build();
  }
}
