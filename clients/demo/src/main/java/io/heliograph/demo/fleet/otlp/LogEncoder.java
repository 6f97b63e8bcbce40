package io.heliograph.demo.fleet.otlp;

import io.heliograph.demo.fleet.FleetSpan;
import io.heliograph.wire.OtlpTag;

/** Writes the log record that ends a request. Confined to one thread. */
record LogEncoder(RequestWriter out, ExceptionSignal exceptions) {
  private static final int SEVERITY_INFO = 9;
  private static final int SEVERITY_ERROR = 17;

  void write(FleetSpan span) {
    out.wire
        .begin(OtlpTag.ScopeItems.ITEMS)
        .fixed64(OtlpTag.LogRecord.TIME_UNIX_NANO, span.endUnixNanos());
    FleetSpan.Failure failure = span.failure();
    if (failure == null) {
      message(
          SEVERITY_INFO, "INFO", "handled request in " + span.durationNanos() / 1_000_000 + " ms");
    } else {
      message(SEVERITY_ERROR, "ERROR", "request failed: " + failure.message());
      if (exceptions == ExceptionSignal.LOG_RECORDS) {
        out.exception(OtlpTag.LogRecord.ATTRIBUTES, failure, span.pod().service());
      }
    }
    out.id(OtlpTag.LogRecord.TRACE_ID, span.traceId().high(), span.traceId().low());
    out.id(OtlpTag.LogRecord.SPAN_ID, span.id());
    out.wire.end();
  }

  private void message(int severity, String level, String body) {
    out.wire
        .varint(OtlpTag.LogRecord.SEVERITY_NUMBER, severity)
        .string(OtlpTag.LogRecord.SEVERITY_TEXT, level);
    out.wire.begin(OtlpTag.LogRecord.BODY).string(OtlpTag.AnyValue.STRING_VALUE, body).end();
  }
}
