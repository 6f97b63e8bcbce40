package io.heliograph.cli.tool;

import io.heliograph.api.v1.ListMetricsRequest;
import io.heliograph.api.v1.ListMetricsResponse;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.query.QuerySteps;
import io.heliograph.cli.text.Completeness;
import io.heliograph.cli.view.MetricTable;
import io.heliograph.cli.view.QueriedValues;
import io.heliograph.client.HeliographClient;
import java.time.Duration;
import java.util.List;

/** The tools for metrics. */
record MetricTools(HeliographClient client) {

  List<Tool> all() {
    return List.of(list(), query());
  }

  private Tool list() {
    return new Tool(
        "list_metrics",
        "List metrics",
        "Lists metrics by name with type, unit, number of series and description. Use"
            + " it before writing PromQL.",
        new Schema(ListMetricsRequest.getDescriptor())
            .field("contains")
            .openRange("all retained data")
            .limit(100, 1_000, "Metrics."),
        this::list);
  }

  private void list(ToolArguments arguments, BoundedPage page) {
    ListMetricsRequest request = arguments.fill(ListMetricsRequest.newBuilder()).build();
    ListMetricsResponse response = client.listMetrics(request);
    page.table(MetricTable.of(response, page.terminal()));
    if (response.getMetricsCount() == request.getLimit()) {
      page.note("there may be more (raise limit, or filter with contains)");
    }
  }

  private Tool query() {
    return new Tool(
        "query_metrics",
        "Evaluate PromQL",
        """
        Evaluates PromQL as an instant query or, with since, as a range query of about 30 steps. \
        Metrics have Prometheus names, such as http_server_request_duration_seconds_count; \
        OpenTelemetry names work in quotes: {"http.server.request.duration"}. Attributes are \
        labels, with underscores instead of dots; the service is the job label.\
        """,
        new Schema()
            .requiredText("promql", "Such as sum by (job) (rate(orders_placed_total[5m])).")
            .openRange("now (an instant query)")
            .text("step", "Query resolution step, such as 1m. Default: chosen to give 30 values."),
        this::query);
  }

  private void query(ToolArguments arguments, BoundedPage page) {
    TimeRange range = arguments.range(Duration.ofHours(1));
    QueryRequest.Builder request =
        QueryRequest.newBuilder().setQuery(arguments.requiredText("promql"));
    if (arguments.text("since").isEmpty()) {
      request.setStartUnixNano(range.getEndUnixNano());
    } else {
      Duration defaultStep = Duration.ofNanos(QuerySteps.nanos(range, SeriesDigest.VALUES));
      request
          .setStartUnixNano(range.getStartUnixNano())
          .setEndUnixNano(range.getEndUnixNano())
          .setStepNanos(arguments.duration("step", defaultStep).toNanos());
    }
    QueryResponse response = client.queryMetrics(request.build());
    if (response.getSeriesCount() == 0 && response.getText().isEmpty()) {
      page.note(
          Completeness.nothing(
              "no series (list_metrics lists the available metrics)",
              response.getWarningsList(),
              response.getWarningKindsMap()));
    } else {
      SeriesDigest.print(response, new QueriedValues(response), page);
    }
    response.getWarningsList().forEach(page::note);
    response.getInfosList().forEach(page::note);
  }
}
