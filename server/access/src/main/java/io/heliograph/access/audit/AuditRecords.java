package io.heliograph.access.audit;

import com.google.common.base.Ascii;
import io.heliograph.base.time.UnixNanos;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import io.opentelemetry.proto.resource.v1.Resource;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Converts audit events to OTLP log records. */
final class AuditRecords {

  private static final int TEXT_LENGTH_MAX = 4 << 10;

  private static final Resource RESOURCE =
      Resource.newBuilder().addAttributes(attribute("service.name", "heliograph-audit")).build();

  private AuditRecords() {}

  static LogRecord of(AuditEvent event, Instant time) {
    String principal = event.principal().isEmpty() ? "somebody" : event.principal();
    String where = event.tenant().isEmpty() ? "" : " in " + event.tenant();
    // Include the request in the body, because full-text search looks there.
    String detail = event.request().isEmpty() ? "" : ": " + event.request();
    LogRecord.Builder record =
        record(
            principal + ": " + event.action() + where + ": " + event.outcome() + detail,
            event.kind() == AuditEvent.Kind.REFUSAL,
            time);
    Stream.of(
            attribute("audit.kind", Ascii.toLowerCase(event.kind().name())),
            attribute("audit.principal", event.principal()),
            attribute("audit.credential", event.credentialId()),
            attribute("audit.tenant", event.tenant()),
            attribute("audit.action", event.action()),
            attribute("audit.request", event.request()),
            attribute("audit.outcome", event.outcome()),
            attribute("client.address", event.peer()))
        .filter(attribute -> !attribute.getValue().getStringValue().isEmpty())
        .forEach(record::addAttributes);
    return record.build();
  }

  /** A record that reports dropped events. */
  static LogRecord ofOmitted(long count, Instant time) {
    return record(
            count + " events were dropped: they arrived faster than they could be stored",
            true,
            time)
        .addAttributes(attribute("audit.kind", "gap"))
        .build();
  }

  static byte[] request(List<LogRecord> records) {
    return ExportLogsServiceRequest.newBuilder()
        .addResourceLogs(
            ResourceLogs.newBuilder()
                .setResource(RESOURCE)
                .addScopeLogs(ScopeLogs.newBuilder().addAllLogRecords(records)))
        .build()
        .toByteArray();
  }

  private static LogRecord.Builder record(String body, boolean isWarning, Instant time) {
    return LogRecord.newBuilder()
        .setTimeUnixNano(UnixNanos.of(time))
        .setSeverityNumber(
            isWarning ? SeverityNumber.SEVERITY_NUMBER_WARN : SeverityNumber.SEVERITY_NUMBER_INFO)
        .setBody(text(body));
  }

  private static KeyValue attribute(String key, String value) {
    return KeyValue.newBuilder().setKey(key).setValue(text(value)).build();
  }

  private static AnyValue text(String value) {
    return AnyValue.newBuilder()
        .setStringValue(Ascii.truncate(value, TEXT_LENGTH_MAX, "…"))
        .build();
  }
}
