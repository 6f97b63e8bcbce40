package io.heliograph.cli;

import io.heliograph.api.v1.CorrelateLogRecordRequest;
import io.heliograph.api.v1.CorrelateLogRecordResponse;
import io.heliograph.api.v1.CorrelateRequest;
import io.heliograph.api.v1.CorrelateResponse;
import io.heliograph.api.v1.CorrelateSeriesRequest;
import io.heliograph.api.v1.CorrelateSeriesResponse;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.query.Correlated;
import io.heliograph.cli.text.Json;
import io.heliograph.cli.text.Link;
import io.heliograph.cli.text.OtlpJsonPrinter;
import io.heliograph.cli.view.CorrelatedTrace;
import io.heliograph.cli.view.CorrelationViews;
import io.heliograph.client.HeliographClient;
import io.heliograph.client.Parts;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code heliograph correlate WHAT}. */
@Command(
    name = "correlate",
    description = "Shows the telemetry related to a trace, a log record or series.")
final class CorrelateCommand extends ServerCommand {

  private static final Duration DEFAULT_RANGE = Duration.ofHours(1);

  @Mixin private final RangeOptions range = new RangeOptions(environment);

  @Parameters(
      paramLabel = "WHAT",
      description =
          "a trace ID: its log records, exemplars and resource metrics; a log record ID"
              + " (see 'logs --ids'): its trace and surrounding records; a PromQL selector: "
              + "traces and log records from the same resources, in the last hour or --since")
  private String subject = "";

  CorrelateCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect()) {
      switch (Correlated.of(subject)) {
        case TRACE -> trace(client);
        case LOG_RECORD -> logRecord(client);
        case SERIES -> series(client);
      }
      return ExitStatus.FOUND;
    }
  }

  private void trace(HeliographClient client) {
    boolean isJson = output.isJson();
    CorrelateRequest request =
        CorrelateRequest.newBuilder().setTraceId(subject).setWithoutSpans(!isJson).build();
    try (Parts<CorrelateResponse> parts = client.correlate(request)) {
      if (isJson) {
        parts.forEachRemaining(part -> output.line(json(part)));
      } else {
        CorrelatedTrace.of(parts).printRelated(output.page());
      }
    }
    output.flush();
    output.link(Link.to("trace", subject));
  }

  /** Formats spans and metrics as OTLP JSON, and other messages as the API's JSON. */
  private static String json(CorrelateResponse part) {
    return switch (part.getPartCase()) {
      case SPANS -> OtlpJsonPrinter.traces(part.getSpans().getResourceSpansList());
      case METRICS -> OtlpJsonPrinter.metrics(part.getMetrics().getResourceMetricsList());
      default -> Json.of(part);
    };
  }

  private void logRecord(HeliographClient client) {
    CorrelateLogRecordResponse response =
        client
            .correlationService()
            .correlateLogRecord(CorrelateLogRecordRequest.newBuilder().setId(subject).build());
    output.print(List.of(response), page -> CorrelationViews.print(response, page));
  }

  private void series(HeliographClient client) {
    CorrelateSeriesResponse response =
        client
            .correlationService()
            .correlateSeries(
                CorrelateSeriesRequest.newBuilder()
                    .setSelector(subject)
                    .setRange(range.boundedRange(DEFAULT_RANGE))
                    .build());
    output.print(List.of(response), page -> CorrelationViews.print(response, page));
  }
}
