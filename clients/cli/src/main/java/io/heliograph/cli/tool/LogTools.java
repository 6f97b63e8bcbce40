package io.heliograph.cli.tool;

import io.heliograph.api.v1.GetLogPatternsRequest;
import io.heliograph.api.v1.GetLogPatternsResponse;
import io.heliograph.api.v1.LogBatch;
import io.heliograph.api.v1.QueriedLine;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.SearchLogsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.query.LogQueryInput;
import io.heliograph.cli.query.QuerySteps;
import io.heliograph.cli.text.Completeness;
import io.heliograph.cli.text.Terminal;
import io.heliograph.cli.view.LogLineView;
import io.heliograph.cli.view.PatternTable;
import io.heliograph.cli.view.QueriedValues;
import io.heliograph.client.HeliographClient;
import io.heliograph.client.Parts;
import java.time.Duration;
import java.util.List;

/** The tools for log records. */
record LogTools(HeliographClient client, Links links) {

  private static final Duration DEFAULT_RANGE = Duration.ofHours(1);

  private static final String QUERY =
      "Words (all must match), \"a phrase\", service:NAME, severity:>=warn, "
          + "trace:TRACE_ID, KEY:VALUE for any attribute, body.PATH:VALUE for JSON "
          + "bodies, -not, OR; or LogQL, such as {service_name=\"orders\"} |= "
          + "\"refused\". Empty: every record.";

  List<Tool> all() {
    return List.of(search(), patterns());
  }

  private Tool search() {
    return new Tool(
        "search_logs",
        "Search log records",
        """
        Finds log records, newest first, each with time, severity, service, message, attributes, \
        trace ID and its own ID. With LogQL it can also count: sum by (service_name) \
        (count_over_time({} |= "refused" [1m])). For many similar records, find_log_patterns \
        gives a shorter response.\
        """,
        new Schema(SearchLogsRequest.getDescriptor(), QueryLogsRequest.getDescriptor())
            .field("query", QUERY)
            .openRange("all retained data; the last hour for LogQL metric queries")
            .field("order", "newest (default) or oldest first.")
            .filter()
            .limit(50, 1_000, "Records.")
            .field(
                "cursor",
                "Cursor from the previous response to the same query, to get the next page."),
        (arguments, page) -> {
          if (LogQueryInput.isLogql(arguments.text("query"))) {
            query(arguments, page);
          } else {
            search(arguments, page);
          }
        });
  }

  private void search(ToolArguments arguments, BoundedPage page) {
    SearchLogsRequest request = arguments.fill(SearchLogsRequest.newBuilder()).build();
    long found = 0;
    try (Parts<SearchLogsResponse> parts = client.searchLogs(request)) {
      while (parts.hasNext()) {
        SearchLogsResponse part = parts.next();
        found += part.getBatch().getEntriesCount();
        LogBatch batch = part.getBatch();
        LogLineView.printWithIds(batch, page);
        if (!part.getTextQuery().isEmpty()) {
          page.note("if the query is a pasted line, search for " + part.getTextQuery());
        }
        if (!part.getNextCursor().isEmpty()) {
          page.note("more results: cursor=" + part.getNextCursor());
        }
      }
    }
    if (found == 0) {
      page.note(Completeness.nothing("no log record matches"));
    }
    page.note("in the browser: " + links.logs(request.getQuery(), request.getRange()));
  }

  private void query(ToolArguments arguments, BoundedPage page) {
    QueryLogsRequest.Builder request = arguments.fill(QueryLogsRequest.newBuilder());
    if (LogQueryInput.isMetricQuery(request.getQuery())) {
      TimeRange range = arguments.range(DEFAULT_RANGE);
      request.setRange(range).setStepNanos(QuerySteps.nanos(range, SeriesDigest.VALUES));
    }
    try (Parts<QueryLogsResponse> parts = client.queryLogs(request.build())) {
      parts.forEachRemaining(part -> print(request.build(), part, page));
    }
  }

  private static void print(QueryLogsRequest request, QueryLogsResponse part, BoundedPage page) {
    if (part.hasMetrics()) {
      SeriesDigest.print(part.getMetrics(), QueriedValues.of(request, part), page);
    }
    for (QueriedLine line : part.getLinesList()) {
      page.line(
          LogLineView.of(
              line, part.getStreams(line.getStreamIndex()).getLabelsMap(), Terminal.NONE));
    }
  }

  private Tool patterns() {
    return new Tool(
        "find_log_patterns",
        "Find log patterns",
        """
        Groups log records by message pattern, most frequent first, with the count, a small bar \
        chart over the time range and the highest severity. The quickest overview of a service's \
        logs.\
        """,
        new Schema(GetLogPatternsRequest.getDescriptor())
            .text("query", QUERY)
            .openRange("all retained data")
            .filter()
            .limit(30, 200, "Maximum number of patterns."),
        this::patterns);
  }

  private void patterns(ToolArguments arguments, BoundedPage page) {
    String query = arguments.text("query");
    GetLogPatternsRequest.Builder request =
        arguments.fill(GetLogPatternsRequest.newBuilder()).setBuckets(PatternTable.BUCKETS);
    boolean isLogql = LogQueryInput.isLogql(query);
    GetLogPatternsResponse response =
        client.logPatterns((isLogql ? request.setLogql(query) : request.setQuery(query)).build());
    page.line(
        Completeness.atLeast()
            + response.getTotal()
            + " records, "
            + response.getKinds()
            + " patterns");
    page.list(PatternTable.of(response));
    if (!isLogql) {
      page.note("in the browser: " + links.logs(query, request.getRange()));
    }
  }
}
