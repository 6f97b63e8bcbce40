package io.heliograph.cli;

import io.heliograph.api.v1.Accuracy;
import io.heliograph.cli.option.DurationConverter;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.GateOptions;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.query.Aggregation;
import io.heliograph.cli.view.AggregationTable;
import io.heliograph.client.HeliographClient;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph analyze QUERY}. */
@Command(
    name = "analyze",
    description = "Groups and aggregates spans or log records (default range: the last hour).")
final class AnalyzeCommand extends ServerCommand {

  private static final Duration DEFAULT_RANGE = Duration.ofHours(1);

  @Mixin private final RangeOptions range = new RangeOptions(environment);
  @Mixin private final GateOptions gate = new GateOptions();

  @Parameters(
      paramLabel = "QUERY",
      description =
          "a TraceQL or LogQL metric query, such as '{} | count_over_time() by (name)'; the Analyze"
              + " page generates them. LogQL aggregates over the window in the query, such as [1h]")
  private String query = "";

  @Option(
      names = "--step",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "one row per group and step (default: one row per group)")
  private Duration step = Duration.ZERO;

  @Option(names = "--exact", description = "exact percentiles of spans, instead of estimates")
  private boolean isExact;

  @Option(
      names = "--estimate",
      description = "estimate from a sample, unless the exact result is quick")
  private boolean allowsEstimate;

  @Option(
      names = "--refine",
      hidden = true,
      description = "estimate only what takes seconds to read")
  private boolean refines;

  AnalyzeCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    if (gate.isGiven() && (allowsEstimate || refines)) {
      throw rejection("--fail-above and --fail-below need exact values; omit --estimate");
    }
    try (HeliographClient client = server.connect()) {
      Aggregation result =
          Aggregation.run(
              client,
              query,
              range.boundedRange(DEFAULT_RANGE),
              step,
              isExact || gate.isGiven(),
              refines
                  ? Accuracy.ACCURACY_REFINE
                  : allowsEstimate ? Accuracy.ACCURACY_ESTIMATE : Accuracy.ACCURACY_UNSPECIFIED);
      // Truncation omits unread steps, so a lack of groups then does not mean "nothing found".
      boolean isTruncated = result.statistics().hasCovered();
      output.print(
          result.groups().isEmpty() && !isTruncated ? List.of() : List.of(result.response()),
          page -> page.table(AggregationTable.of(result, !step.isZero())));
      result.warnings().forEach(output.notices()::print);
      if (gate.isGiven()) {
        return gate.judge(
            result.groups().stream().flatMapToDouble(Aggregation.Group::knownValues),
            output.notices());
      }
      return output.found(result.groups().size(), "nothing matches in the time range");
    }
  }
}
