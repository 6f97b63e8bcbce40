package io.heliograph.otlpjson;

import io.heliograph.wire.log.LogRecordView;
import io.heliograph.wire.log.LogVisitor;

/**
 * The JSON of logs.
 *
 * <p>Confined to one thread.
 */
final class LogJson extends RequestJson implements LogVisitor {

  LogJson(JsonOutput text) {
    super(text, "resourceLogs", "scopeLogs", "logRecords");
  }

  @Override
  public void logRecord(LogRecordView logRecord) {
    item();
    text.beginObject();
    common.uint64("timeUnixNano", logRecord.timeUnixNanos());
    common.uint64("observedTimeUnixNano", logRecord.observedTimeUnixNanos());
    common.number("severityNumber", logRecord.severityNumber());
    common.string("severityText", logRecord.severityText());
    if (logRecord.bodyMessage().isPresent()) {
      text.name("body");
      common.value(logRecord.body());
    }
    common.attributes("attributes", logRecord.attributes());
    common.number("droppedAttributesCount", logRecord.droppedAttributesCount());
    common.flags("flags", logRecord.flags());
    common.id("traceId", logRecord.traceId());
    common.id("spanId", logRecord.spanIdBytes());
    common.string("eventName", logRecord.eventName());
    text.endObject();
  }
}
