package io.heliograph.cli;

import io.heliograph.api.v1.GetSeriesRequest;
import io.heliograph.api.v1.GetSeriesResponse;
import io.heliograph.api.v1.ListMetricsRequest;
import io.heliograph.api.v1.ListMetricsResponse;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.option.DurationConverter;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.Format;
import io.heliograph.cli.option.GateOptions;
import io.heliograph.cli.option.LimitConverter;
import io.heliograph.cli.option.OutputOptions;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.query.QuerySteps;
import io.heliograph.cli.text.Completeness;
import io.heliograph.cli.text.OtlpJsonPrinter;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import io.heliograph.cli.view.MetricTable;
import io.heliograph.cli.view.QueriedValues;
import io.heliograph.cli.view.SeriesTables;
import io.heliograph.client.HeliographClient;
import io.heliograph.client.Parts;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph metrics [QUERY]}. */
@Command(
    name = "metrics",
    description = "Lists metrics, shows the series of one, or evaluates PromQL.")
final class MetricsCommand extends ServerCommand {

  /** Matches an OTLP metric name. Any other input is a PromQL expression. */
  private static final Pattern NAME = Pattern.compile("[\\p{L}_:][\\p{L}\\p{N}_:./-]*");

  private static final Duration DEFAULT_RANGE = Duration.ofHours(1);

  @Mixin private final RangeOptions range = new RangeOptions(environment);
  @Mixin private final GateOptions gate = new GateOptions();

  @Parameters(
      arity = "0..1",
      paramLabel = "QUERY",
      description =
          "a metric name, to list its series; or PromQL, to show its current value or, "
              + "with --since, a chart (default: list all metrics)")
  private @Nullable String query;

  @Option(
      names = "--step",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "query resolution step (default: chosen to fit the chart)")
  private @Nullable Duration step;

  @Option(
      names = "--limit",
      paramLabel = "N",
      converter = LimitConverter.class,
      description = "maximum number of metrics or series (default: 1000)")
  private int limit = 1_000;

  @Option(names = "--contains", paramLabel = "TEXT", description = "list only names with this text")
  private String contained = "";

  @Option(
      names = "--promql",
      hidden = true,
      description = "read a name as PromQL too, and evaluate a range only with --since")
  private boolean isPromql;

  MetricsCommand(Environment environment) {
    super(environment, OutputOptions.ofTelemetry(environment));
  }

  @Override
  public Integer call() {
    if (gate.isGiven() && query == null) {
      throw rejection("--fail-above and --fail-below need a PromQL query");
    }
    try (HeliographClient client = server.connect()) {
      if (query == null) {
        return list(client);
      }
      boolean isName = !isPromql && !gate.isGiven() && NAME.matcher(query).matches();
      if (isName && printSeries(client, query)) {
        return ExitStatus.FOUND;
      }
      if (isName && query.contains(".")) {
        output
            .notices()
            .print("unknown metric: " + query + " (list them with 'heliograph metrics')");
        return ExitStatus.NOT_FOUND;
      }
      // A Prometheus-style metric name is evaluated as an expression.
      return evaluate(client, query);
    }
  }

  private int list(HeliographClient client) {
    ListMetricsResponse response =
        client
            .metricService()
            .listMetrics(
                ListMetricsRequest.newBuilder()
                    .setRange(range.range())
                    .setContains(contained)
                    .setLimit(limit)
                    .build());
    output.print(
        response.getMetricsList(), page -> page.table(MetricTable.of(response, page.terminal())));
    if (response.getMetricsCount() == limit) {
      output.notices().print("there may be more (raise --limit, or filter with --contains)");
    }
    return output.found(
        response.getMetricsCount(),
        contained.isEmpty() ? "no metrics received" : "no metric's name contains " + contained);
  }

  /** Prints a metric's series and returns whether any exist. */
  private boolean printSeries(HeliographClient client, String metric) {
    GetSeriesRequest request =
        GetSeriesRequest.newBuilder()
            .setMetric(metric)
            .setRange(range.range())
            .setLimit(limit)
            .build();
    Page page = output.page();
    Table table = SeriesTables.ofMetric(page.terminal());
    boolean isFound = false;
    try (Parts<GetSeriesResponse> parts = client.series(request)) {
      while (parts.hasNext()) {
        GetSeriesResponse part = parts.next();
        // The points of all series may not fit in the heap, so none is kept.
        for (ResourceMetrics resource : part.getResourceMetricsList()) {
          isFound = true;
          if (output.format() == Format.TABLE) {
            SeriesTables.add(resource, table, page.terminal());
          } else {
            output.line(OtlpJsonPrinter.metrics(List.of(resource)));
          }
        }
        if (part.getSeriesLeftOut() > 0) {
          output.notices().print(part.getSeriesLeftOut() + " more series (--limit)");
        }
      }
    }
    if (!table.isEmpty()) {
      page.table(table);
    }
    output.flush();
    return isFound;
  }

  private int evaluate(HeliographClient client, String expression) {
    QueryResponse response = client.metricService().query(request(expression));
    if (response.getSeriesCount() > 0 || !response.getText().isEmpty()) {
      output.print(
          response.getSeriesCount() > 0 ? response.getSeriesList() : List.of(response),
          page -> new QueriedValues(response).print(page));
    } else {
      output
          .notices()
          .print(
              Completeness.nothing(
                  "no metric or series matches: " + expression,
                  response.getWarningsList(),
                  response.getWarningKindsMap()));
    }
    response.getWarningsList().forEach(output.notices()::print);
    response.getInfosList().forEach(output.notices()::print);
    return gate.isGiven()
        ? gate.judge(
            response.getSeriesList().stream().flatMapToDouble(MetricsCommand::values),
            output.notices())
        : ExitStatus.found(response.getSeriesCount() > 0);
  }

  /** A histogram cannot be compared with a threshold, so it counts as unknown. */
  private static DoubleStream values(QueriedSeries series) {
    return DoubleStream.concat(
        series.getValuesList().stream().mapToDouble(Double::doubleValue),
        series.getHistogramsList().stream().mapToDouble(_ -> Double.NaN));
  }

  /** Builds a range query if a time range or step is given, and an instant query otherwise. */
  private QueryRequest request(String expression) {
    QueryRequest.Builder request = QueryRequest.newBuilder().setQuery(expression);
    TimeRange bounded = range.boundedRange(DEFAULT_RANGE);
    if (isPromql ? range.range().getStartUnixNano() == 0 : !range.isGiven() && step == null) {
      return request.setStartUnixNano(bounded.getEndUnixNano()).build();
    }
    long stepNanos =
        step == null
            ? QuerySteps.nanos(bounded, QueriedValues.valuesPerSeries(output.page()))
            : step.toNanos();
    // Without --step, the last step falls on the end of the range, so the newest data is shown.
    long lengthNanos = bounded.getEndUnixNano() - bounded.getStartUnixNano();
    long skippedNanos = step == null ? lengthNanos % stepNanos : 0;
    return request
        .setStartUnixNano(bounded.getStartUnixNano() + skippedNanos)
        .setEndUnixNano(bounded.getEndUnixNano())
        .setStepNanos(stepNanos)
        .build();
  }
}
