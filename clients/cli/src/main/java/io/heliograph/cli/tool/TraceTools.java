package io.heliograph.cli.tool;

import io.heliograph.api.v1.CompareTracesRequest;
import io.heliograph.api.v1.CompareTracesResponse;
import io.heliograph.api.v1.GetTraceResponse;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SearchTracesResponse;
import io.heliograph.api.v1.TraceCohort;
import io.heliograph.cli.query.TraceQueryInput;
import io.heliograph.cli.text.Completeness;
import io.heliograph.cli.text.Terminal;
import io.heliograph.cli.view.ComparisonView;
import io.heliograph.cli.view.SpanTree;
import io.heliograph.cli.view.TraceListView;
import io.heliograph.client.HeliographClient;
import io.heliograph.client.Parts;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import java.util.ArrayList;
import java.util.List;

/** The tools for traces. */
record TraceTools(HeliographClient client, Links links) {

  List<Tool> all() {
    return List.of(search(), read(), compare());
  }

  private Tool search() {
    return new Tool(
        "search_traces",
        "Search traces",
        """
        Finds traces, newest first. The query is TraceQL: a condition on one span as in { \
        resource.service.name = "orders" && status = error && duration > 500ms }, { \
        span.http.response.status_code >= 500 }, or relations as in { name = "GET /" } >> { \
        status = error }. Without braces it is words, each of which must be in a span's name, \
        service, status message or exception, and attributes as KEY=VALUE. \
        list_attributes lists the available attributes.\
        """,
        new Schema(SearchTracesRequest.getDescriptor())
            .text("query", "TraceQL, or words. Empty: every trace.")
            .openRange("all retained data")
            .field("order", "newest (default) or longest first.")
            .filter()
            .limit(20, 100, "Traces.")
            .field(
                "cursor",
                "Cursor from the previous response to the same query, to get the next page."),
        this::search);
  }

  private void search(ToolArguments arguments, BoundedPage page) {
    SearchTracesRequest.Builder request = arguments.fill(SearchTracesRequest.newBuilder());
    String query = arguments.text("query");
    TraceQueryInput.addTo(request, query.isEmpty() ? List.of() : List.of(query.split("\\s+")));
    SearchTracesResponse response = client.tracePages(request.build()).next();
    if (response.getTracesCount() == 0) {
      page.note(Completeness.nothing("no trace matches"));
    } else {
      page.table(TraceListView.table(response.getTracesList(), Terminal.NONE));
      page.note("in the browser: " + links.trace("TRACE"));
    }
    if (!response.getNextCursor().isEmpty()) {
      page.note("more results: cursor=" + response.getNextCursor());
    }
  }

  private Tool read() {
    return new Tool(
        "read_trace",
        "Read a trace",
        """
        Summarizes a trace: its critical path, its errors with their messages, the spans with \
        the longest self time, and the call tree with repeated calls collapsed into one line. \
        Pass span_ids to read specific spans with all attributes and events.\
        """,
        new Schema()
            .requiredText("trace_id", "32 hexadecimal digits, or the last 16.")
            .texts("span_ids", "16 hexadecimal digits each: only these spans, with all details."),
        this::read);
  }

  private void read(ToolArguments arguments, BoundedPage page) {
    String traceId = arguments.requiredText("trace_id");
    List<ResourceSpans> spans = new ArrayList<>();
    try (Parts<GetTraceResponse> parts = client.trace(traceId)) {
      while (parts.hasNext()) {
        GetTraceResponse part = parts.next();
        spans.addAll(part.getResourceSpansList());
      }
    }
    List<String> wanted = arguments.texts("span_ids");
    if (wanted.isEmpty()) {
      new TraceDigest(SpanTree.rows(spans)).print(client.criticalPath(traceId), page);
      page.note("its log records: search_logs with query=trace:" + traceId);
    } else {
      SpanDetails.print(spans, wanted, page);
    }
    page.note("in the browser: " + links.trace(traceId));
  }

  private Tool compare() {
    return new Tool(
        "compare_traces",
        "Compare a trace with others",
        """
        Compares the calls of a trace with those of one or many other traces: which calls are \
        more or less frequent, which fail, and which take longer. The default baseline is the \
        traces with the same root operation within an hour before or after it. Use it to find \
        out why one request was slow.\
        """,
        new Schema(CompareTracesRequest.getDescriptor())
            .requiredField(
                "trace_id", "ID of the trace to analyze: 32 hexadecimal digits, or the last 16.")
            .field("other_trace_id")
            .text("against", "Compare with the traces that match this TraceQL query."),
        this::compare);
  }

  private void compare(ToolArguments arguments, BoundedPage page) {
    CompareTracesRequest.Builder request = arguments.fill(CompareTracesRequest.newBuilder());
    if (!request.hasOtherTraceId()) {
      request.setCohort(TraceCohort.newBuilder().setQuery(arguments.text("against")));
    }
    CompareTracesResponse response = client.compareTraces(request.build());
    ComparisonView.print(response, page);
    page.note("in the browser: " + links.trace(request.getTraceId()));
  }
}
