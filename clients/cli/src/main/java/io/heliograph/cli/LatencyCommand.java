package io.heliograph.cli;

import io.heliograph.api.v1.AnalyzeLatencyRequest;
import io.heliograph.api.v1.AnalyzeLatencyResponse;
import io.heliograph.api.v1.LatencyServiceGrpc;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.option.DurationConverter;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.query.LatencyRequests;
import io.heliograph.cli.view.LatencyView;
import io.heliograph.client.HeliographClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph latency FROM TO} and {@code heliograph latency OPERATION}. */
@Command(
    name = "latency",
    abbreviateSynopsis = true,
    description = "Finds the cause of the tail of the time between two spans (default: last 1h).")
final class LatencyCommand extends ServerCommand {

  private static final Duration DEFAULT_RANGE = Duration.ofHours(1);

  @Mixin private final RangeOptions range = new RangeOptions(environment);

  @Parameters(
      index = "0",
      paramLabel = "FROM",
      description = "a span name or TraceQL point; alone, an operation")
  private String from = "";

  @Parameters(index = "1", arity = "0..1", paramLabel = "TO", description = "the second point")
  private String to = "";

  @Option(
      names = "--filter",
      paramLabel = "FILTER",
      description = "only these intervals, such as '{ span.venue = \"XLON\" }'")
  private String filter = "";

  @Option(names = "--by", paramLabel = "FIELD", description = "compare the values of this field")
  private String by = "";

  @Option(names = "--value", paramLabel = "VALUE", description = "with --by: only this; repeatable")
  private List<String> values = new ArrayList<>();

  @Option(
      names = "--against",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "compare with the range this much earlier")
  private Duration against = Duration.ZERO;

  @Option(
      names = "--tail",
      paramLabel = "QUANTILE",
      description = "where the tail begins (default: 0.99, or lower for few intervals)")
  private double tailQuantile;

  @Option(names = "--exact", description = "compute percentiles without error")
  private boolean isExact;

  @Option(names = "--environment", paramLabel = "NAME", description = "exclude other environments")
  private String deployment = "";

  LatencyCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    TimeRange times = range.boundedRange(DEFAULT_RANGE);
    AnalyzeLatencyRequest.Builder request =
        AnalyzeLatencyRequest.newBuilder()
            .setRange(times)
            .setFilter(filter)
            .setBy(by)
            .addAllValues(values)
            .setTailQuantile(tailQuantile)
            .setExact(isExact)
            .setEnvironment(deployment);
    if (to.isEmpty()) {
      request.setOperation(from);
    } else {
      request.setFrom(from).setTo(to);
    }
    try (HeliographClient client = server.connect()) {
      AnalyzeLatencyResponse response =
          client
              .stub(LatencyServiceGrpc::newBlockingStub)
              .analyzeLatency(LatencyRequests.complete(request, against));
      long count = response.getOverall().getCount();
      output.print(List.of(response), page -> LatencyView.print(response, page));
      return ExitStatus.found(count > 0);
    }
  }
}
