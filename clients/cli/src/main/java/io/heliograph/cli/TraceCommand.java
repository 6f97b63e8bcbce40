package io.heliograph.cli;

import io.heliograph.api.v1.CorrelateRequest;
import io.heliograph.api.v1.CorrelateResponse;
import io.heliograph.api.v1.GetCriticalPathResponse;
import io.heliograph.api.v1.GetTraceResponse;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.Format;
import io.heliograph.cli.option.OutputOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Link;
import io.heliograph.cli.text.OtlpJsonPrinter;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.view.CorrelatedTrace;
import io.heliograph.cli.view.ExceptionsView;
import io.heliograph.cli.view.PathTable;
import io.heliograph.cli.view.SpanDetails;
import io.heliograph.cli.view.SpanTree;
import io.heliograph.cli.view.TraceDigest;
import io.heliograph.client.HeliographClient;
import io.heliograph.client.Parts;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph trace ID}. */
@Command(
    name = "trace",
    description = "Shows a trace with its exceptions, log records and exemplars.")
final class TraceCommand extends ServerCommand {

  @Parameters(paramLabel = "ID", description = "trace ID: 32 hexadecimal digits, or the last 16")
  private String traceId = "";

  @Option(
      names = "--critical-path",
      description = "show the critical path; other parts of the bars are drawn thin")
  private boolean hasCriticalPath;

  @Option(
      names = "--raw-stack-traces",
      description = "print all stack traces as they were sent, including library frames")
  private boolean hasRawStackTraces;

  @Option(
      names = "--summary",
      description = "show the critical path, errors and slowest spans, and fold repeated calls")
  private boolean isSummary;

  @Option(
      names = "--span",
      paramLabel = "ID",
      description = "show only this span, in full; repeatable")
  private List<String> spanIds = new ArrayList<>();

  TraceCommand(Environment environment) {
    super(environment, OutputOptions.ofTelemetry(environment));
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect()) {
      if (output.format() != Format.TABLE) {
        // OTLP JSON is the only JSON format of a trace.
        output.line(OtlpJsonPrinter.traces(spans(client)));
      } else if (!spanIds.isEmpty()) {
        if (!SpanDetails.print(spans(client), spanIds, output.page())) {
          throw rejection("span: " + spanIds + " (expected: IDs of the trace's spans)");
        }
      } else if (isSummary) {
        new TraceDigest(SpanTree.rows(spans(client)))
            .print(client.criticalPath(traceId), output.page());
        output
            .toolPage()
            .ifPresent(
                page -> page.note("its log records: search_logs with query=trace:" + traceId));
      } else {
        show(client, output.page());
      }
      output.flush();
      output.link(Link.to("trace", traceId));
      return ExitStatus.FOUND;
    }
  }

  private List<ResourceSpans> spans(HeliographClient client) {
    List<ResourceSpans> spans = new ArrayList<>();
    try (Parts<GetTraceResponse> parts = client.trace(traceId)) {
      while (parts.hasNext()) {
        GetTraceResponse part = parts.next();
        spans.addAll(part.getResourceSpansList());
      }
    }
    return spans;
  }

  private void show(HeliographClient client, Page page) {
    CorrelatedTrace trace = correlated(client);
    if (hasCriticalPath) {
      GetCriticalPathResponse path = client.criticalPath(traceId);
      trace.printSpans(traceId, path.getSegmentsList(), page);
      page.title("critical path");
      page.table(PathTable.of(path));
    } else {
      trace.printSpans(traceId, List.of(), page);
    }
    new ExceptionsView(trace).print(hasRawStackTraces, page);
    trace.printLogs(page);
    trace.printExemplars(page);
    long series = trace.summary().getSeriesCount();
    if (series > 0) {
      output.flush();
      output
          .notices()
          .print(series + " series from the same resources: heliograph correlate " + traceId);
    }
  }

  private CorrelatedTrace correlated(HeliographClient client) {
    CorrelateRequest request = CorrelateRequest.newBuilder().setTraceId(traceId).build();
    try (Parts<CorrelateResponse> parts = client.correlate(request)) {
      return CorrelatedTrace.of(parts);
    }
  }
}
