package io.heliograph.cli.tool;

import io.heliograph.api.v1.ListMetricsRequest;
import io.heliograph.api.v1.ListMetricsResponse;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.query.Steps;
import io.heliograph.cli.view.MetricTable;
import io.heliograph.client.HeliographClient;
import java.time.Duration;
import java.util.List;

/** The tools for metrics. */
record MetricTools(HeliographClient client) {

  private static final int MOST_METRICS = 1_000;

  List<Tool> all() {
    return List.of(list(), query());
  }

  private Tool list() {
    return new Tool(
        "list_metrics",
        "List metrics",
        "Lists metrics by name with type, unit, number of series and description. Look here before"
            + " writing PromQL.",
        new Schema()
            .text("contains", "Only names with this text in them.")
            .range("all that is kept")
            .count("limit", 100, MOST_METRICS, "Metrics.")
            .build(),
        this::list);
  }

  private void list(Arguments arguments, BoundedPage page) {
    int limit = arguments.count("limit", 100, MOST_METRICS);
    ListMetricsResponse answer =
        client.listMetrics(
            ListMetricsRequest.newBuilder()
                .setContains(arguments.text("contains"))
                .setRange(arguments.range())
                .setLimit(limit)
                .build());
    page.table(MetricTable.of(answer, page.terminal()));
    if (answer.getMetricsCount() == limit) {
      page.note("there may be more (limit, contains)");
    }
    page.incomplete(answer.getStatistics());
  }

  private Tool query() {
    return new Tool(
        "query_metrics",
        "Evaluate PromQL",
        """
        Evaluates PromQL: its value now, or with since its values over time, about 30 of them. Metrics have \
        Prometheus's names, such as http_server_request_duration_seconds_count; their own names work in \
        quotation marks: {"http.server.request.duration"}. Attributes are labels, with underscores for full \
        stops; the service is the label job.\
        """,
        new Schema()
            .requiredText("promql", "Such as sum by (job) (rate(orders_placed_total[5m])).")
            .range("only the value now")
            .text("step", "From one value to the next, such as 1m. Default: what gives 30 values.")
            .build(),
        this::query);
  }

  private void query(Arguments arguments, BoundedPage page) {
    TimeRange range = arguments.range(Duration.ofHours(1));
    QueryRequest.Builder request =
        QueryRequest.newBuilder().setQuery(arguments.requiredText("promql"));
    if (arguments.text("since").isEmpty()) {
      request.setStartUnixNano(range.getEndUnixNano());
    } else {
      Duration usual = Duration.ofNanos(Steps.nanos(range, SeriesDigest.VALUES));
      request
          .setStartUnixNano(range.getStartUnixNano())
          .setEndUnixNano(range.getEndUnixNano())
          .setStepNanos(arguments.duration("step", usual).toNanos());
    }
    QueryResponse answer = client.queryMetrics(request.build());
    if (answer.getSeriesCount() == 0 && answer.getText().isEmpty()) {
      page.note("no series (list_metrics tells which metrics there are)");
    } else {
      SeriesDigest.print(answer, page);
    }
    answer.getWarningsList().forEach(page::note);
    answer.getInfosList().forEach(page::note);
  }
}
