package io.heliograph.cli.tool;

import io.heliograph.api.v1.CorrelateLogRecordRequest;
import io.heliograph.api.v1.CorrelateLogRecordResponse;
import io.heliograph.api.v1.CorrelateRequest;
import io.heliograph.api.v1.CorrelateResponse;
import io.heliograph.api.v1.CorrelateSeriesRequest;
import io.heliograph.api.v1.CorrelateSeriesResponse;
import io.heliograph.api.v1.ExplainRequest;
import io.heliograph.api.v1.ExplainResponse;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.FindRootCauseResponse;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.GetChangesResponse;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.query.Correlated;
import io.heliograph.cli.query.Selections;
import io.heliograph.cli.view.ChangesView;
import io.heliograph.cli.view.CorrelatedTrace;
import io.heliograph.cli.view.CorrelationViews;
import io.heliograph.cli.view.ExplanationView;
import io.heliograph.cli.view.RootCauseView;
import io.heliograph.client.HeliographClient;
import io.heliograph.client.Parts;
import java.time.Duration;
import java.util.List;

/** The tools for root cause analysis: changes, differences and correlations. */
record ChangeTools(HeliographClient client, Links links) {

  private static final int MAX_ITEMS = 100;

  List<Tool> all() {
    return List.of(rootCause(), changes(), explain(), correlate());
  }

  private Tool rootCause() {
    return new Tool(
        "find_root_cause",
        "Find the root cause",
        """
        Names up to three services or dependencies that may have caused a problem in a time range, \
        with evidence from traces, logs and metrics. Says so when the evidence is weak. Start here \
        when investigating a problem.\
        """,
        new Schema(FindRootCauseRequest.getDescriptor())
            .field("service", "Only traces through this service, usually the one with the symptom.")
            .range("15m"),
        this::rootCause);
  }

  private void rootCause(ToolArguments arguments, BoundedPage page) {
    FindRootCauseResponse found =
        client.rootCause(arguments.fill(FindRootCauseRequest.newBuilder()).build());
    RootCause cause = found.getRootCause();
    RootCauseView.print(cause, page);
    cause.getSuspectsList().stream()
        .flatMap(suspect -> suspect.getDetailsList().stream())
        .flatMap(evidence -> evidence.getTraceIdsList().stream())
        .findFirst()
        .ifPresent(traceId -> page.note("example trace: " + links.trace(traceId)));
    page.note("in the browser: " + links.home(cause.getRange()));
  }

  private Tool changes() {
    return new Tool(
        "get_changes",
        "What changed",
        """
        Compares a time range with a baseline, for all services or for one service or operation: \
        rate, errors and durations of operations, new or more frequent log messages, metrics \
        whose level shifted, and the slowest and latest failed traces. Begins with the \
        likely root cause.\
        """,
        new Schema(GetChangesRequest.getDescriptor())
            .field("service", "Only this service.")
            .field("operation")
            .range("15m")
            .text(
                "against",
                "Baseline offset, such as 1d. Default: the last healthy period before the "
                    + "regression.")
            .filter()
            .limit(10, MAX_ITEMS, "Maximum entries per list."),
        this::changes);
  }

  private void changes(ToolArguments arguments, BoundedPage page) {
    GetChangesRequest.Builder request = arguments.fill(GetChangesRequest.newBuilder());
    TimeRange range = request.getRange();
    long baselineOffsetNanos = arguments.duration("against", Duration.ZERO).toNanos();
    request.setHealthyBaseline(baselineOffsetNanos <= 0);
    if (baselineOffsetNanos > 0) {
      request.setBaseline(
          TimeRange.newBuilder()
              .setStartUnixNano(range.getStartUnixNano() - baselineOffsetNanos)
              .setEndUnixNano(range.getEndUnixNano() - baselineOffsetNanos));
    }
    GetChangesResponse changes = client.changes(request.build());
    ChangesView.print(changes, page);
    page.note("in the browser: " + links.services(range));
  }

  private Tool explain() {
    return new Tool(
        "explain_difference",
        "Explain a difference",
        """
        Finds the attributes that distinguish selected spans or log records from the rest, such \
        as one version, host or customer behind most errors. Select failed spans with { status = \
        error }, slow ones with { name = "POST /orders" && duration > 1s }.\
        """,
        new Schema(ExplainRequest.getDescriptor())
            .requiredText("query", "TraceQL in braces, or a log search as for search_logs.")
            .text("against", "Baseline query. Default: all other items in the time range.")
            .range("1h")
            .filter()
            .limit(10, MAX_ITEMS, "Attributes."),
        this::explain);
  }

  private void explain(ToolArguments arguments, BoundedPage page) {
    ExplainRequest.Builder request =
        Selections.explain(
            arguments.requiredText("query"), arguments.text("against"), arguments.range());
    ExplainResponse response = client.explain(arguments.fill(request).build());
    ExplanationView.print(response, request.hasSpans(), page);
  }

  private Tool correlate() {
    return new Tool(
        "correlate",
        "Correlate signals",
        """
        Finds related telemetry. For a trace: its log records, exemplars and resource metrics. \
        For a log record: its trace, and the records that the same process logged before and \
        after it. For metrics: the traces and log records from the same resources.\
        """,
        new Schema()
            .requiredText(
                "what",
                "A trace ID; a log record's id from search_logs; or a PromQL selector such as"
                    + " {\"queue.length\", service_name=\"orders\"}.")
            .openRange("1h; only for a selector"),
        this::correlate);
  }

  private void correlate(ToolArguments arguments, BoundedPage page) {
    String subject = arguments.requiredText("what");
    switch (Correlated.of(subject)) {
      case TRACE -> {
        CorrelateRequest request =
            CorrelateRequest.newBuilder().setTraceId(subject).setWithoutSpans(true).build();
        try (Parts<CorrelateResponse> parts = client.correlate(request)) {
          CorrelatedTrace trace = CorrelatedTrace.of(parts);
          trace.printRelated(page);
        }
        page.note("in the browser: " + links.trace(subject));
      }
      case LOG_RECORD -> {
        CorrelateLogRecordResponse response =
            client.correlateLogRecord(
                CorrelateLogRecordRequest.newBuilder().setId(subject).build());
        CorrelationViews.print(response, page);
      }
      case SERIES -> {
        CorrelateSeriesResponse response =
            client.correlateSeries(
                CorrelateSeriesRequest.newBuilder()
                    .setSelector(subject)
                    .setRange(arguments.range(Duration.ofHours(1)))
                    .build());
        CorrelationViews.print(response, page);
      }
    }
  }
}
