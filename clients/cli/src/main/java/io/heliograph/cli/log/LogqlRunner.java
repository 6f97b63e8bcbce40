package io.heliograph.cli.log;

import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.option.Notices;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.query.LogQueryInput;
import io.heliograph.cli.query.QuerySteps;
import io.heliograph.cli.text.Completeness;
import io.heliograph.cli.view.QueriedValues;
import io.heliograph.client.HeliographClient;
import io.heliograph.client.Parts;
import java.time.Duration;

/** Runs a LogQL log or metric query and prints the result. */
record LogqlRunner(HeliographClient client, RangeOptions range, LogPrinter printer) {

  private static final int MAX_LINES = 10_000;
  private static final Duration DEFAULT_RANGE = Duration.ofHours(1);

  /** Queries stored data and prints the result. */
  void find(String query, boolean isOldestFirst) {
    QueryLogsRequest.Builder request =
        QueryLogsRequest.newBuilder()
            .setQuery(query)
            .setLimit((int) Math.min(printer.limit(), MAX_LINES))
            .setOrder(
                isOldestFirst
                    ? SearchLogsRequest.Order.ORDER_OLDEST
                    : SearchLogsRequest.Order.ORDER_NEWEST);
    if (LogQueryInput.isMetricQuery(query)) {
      TimeRange bounded = range.boundedRange(DEFAULT_RANGE);
      int columns = QueriedValues.valuesPerSeries(printer.output().page());
      request.setRange(bounded).setStepNanos(QuerySteps.nanos(bounded, columns));
    } else {
      request.setRange(range.range());
    }
    try (Parts<QueryLogsResponse> parts = client.queryLogs(request.build())) {
      parts.forEachRemaining(part -> print(request.build(), part));
    }
    if (!printer.isFound()) {
      printer.output().notices().print(Completeness.nothing("no line matches"));
    }
  }

  private void print(QueryLogsRequest request, QueryLogsResponse part) {
    Notices notices = printer.output().notices();
    if (part.hasMetrics()) {
      printer.printSeries(request, part);
      part.getMetrics().getWarningsList().forEach(notices::print);
    }
    var _ = printer.print(part.getLinesList(), part.getStreamsList());
  }
}
