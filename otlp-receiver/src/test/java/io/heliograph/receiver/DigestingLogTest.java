package io.heliograph.receiver;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.retry.DigestingLog;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import java.util.List;
import org.junit.jupiter.api.Test;

class DigestingLogTest {

  private static final long SECOND = 1_800_000_000_000_000_000L;
  private static final long MILLI = 1_000_000;

  private final RecordingLog log = new RecordingLog();
  private final DigestingLog digesting = new DigestingLog(log);

  @Test
  void logRequest_thatOtherEventsCannotProduce_hasADigest() {
    assertThat(hasDigest(observedAfter(SECOND + 1_000, 9_000))).as("a fine clock").isTrue();
    assertThat(hasDigest(at(SECOND + 1), at(SECOND + 1), at(SECOND + 2)))
        .as("in the last record")
        .isTrue();
    assertThat(hasDigest(at(SECOND + MILLI), at(SECOND + 2 * MILLI))).as("two times").isTrue();
    assertThat(hasDigest(inSpan(at(SECOND), 1), inSpan(at(SECOND), 2))).as("two spans").isTrue();
    assertThat(hasDigest(at(0).addAttributes(attribute("log.record.uid", "01ARZ")))).isTrue();
  }

  @Test
  void logRequest_thatMayBeAnotherEvent_hasNone() {
    assertThat(hasDigest(at(0))).as("no time").isFalse();
    assertThat(hasDigest(at(SECOND), at(SECOND + 1000 * MILLI))).as("whole seconds").isFalse();
    assertThat(hasDigest(at(SECOND + MILLI))).as("a loop within a millisecond").isFalse();
    assertThat(hasDigest(inSpan(at(SECOND + MILLI), 1), inSpan(at(SECOND + MILLI), 1)))
        .as("a loop within a span")
        .isFalse();
    assertThat(hasDigest(inSpan(at(SECOND), 0), at(0))).as("an invalid span ID").isFalse();
    assertThat(hasDigest(at(0).addAttributes(attribute("log.record.uid", "")))).isFalse();
    assertThat(hasDigest(at(0).addAttributes(attribute("order.uid", "17")))).isFalse();
  }

  @Test
  void logRequest_fromOneTickOfACoarseClock_hasNone() {
    long tick = SECOND + 123_456_700;
    assertThat(hasDigest(at(tick))).isFalse();
    assertThat(hasDigest(at(tick), at(tick))).isFalse();
    assertThat(hasDigest(at(0).setObservedTimeUnixNano(tick))).as("a line of a file").isFalse();
    assertThat(hasDigest(observedAfter(tick, 0))).isFalse();
    assertThat(hasDigest(observedAfter(tick - 700, 700))).as("in microseconds").isFalse();
    assertThat(hasDigest(observedAfter(tick - 456_700, 456_700))).as("in milliseconds").isFalse();
    assertThat(hasDigest(observedAfter(tick, 15_625_000))).as("observed a tick later").isFalse();
  }

  @Test
  void equalFrames_ofOneRequest_differ_andTheirRetriesDoNot() {
    IngestFrame frame = frame(at(SECOND + 1), at(SECOND + 2));

    digesting.appendAll(List.of(frame, frame), _ -> {});
    digesting.appendAll(List.of(frame.receivedAt(9), frame.receivedAt(9)), _ -> {});

    List<?> digests = log.frames().stream().map(IngestFrame::requestId).toList();
    assertThat(digests.subList(0, 2)).doesNotHaveDuplicates().isEqualTo(digests.subList(2, 4));
  }

  private boolean hasDigest(LogRecord.Builder... records) {
    var _ = digesting.append(frame(records));
    return log.frames().getLast().requestId() != null;
  }

  /** Each record has a resource of its own. */
  private static IngestFrame frame(LogRecord.Builder... records) {
    ExportLogsServiceRequest.Builder request = ExportLogsServiceRequest.newBuilder();
    for (LogRecord.Builder record : records) {
      request.addResourceLogs(
          ResourceLogs.newBuilder().addScopeLogs(ScopeLogs.newBuilder().addLogRecords(record)));
    }
    byte[] bytes = request.build().toByteArray();
    return new IngestFrame(Signal.LOGS, "t", 1, IngestFrame.OTLP_PROTOBUF, bytes, 0, bytes.length);
  }

  private static LogRecord.Builder at(long unixNanos) {
    return LogRecord.newBuilder()
        .setTimeUnixNano(unixNanos)
        .setBody(AnyValue.newBuilder().setStringValue("order rejected"));
  }

  private static LogRecord.Builder observedAfter(long unixNanos, long nanos) {
    return at(unixNanos).setObservedTimeUnixNano(unixNanos + nanos);
  }

  private static LogRecord.Builder inSpan(LogRecord.Builder record, int spanId) {
    return record.setSpanId(ByteString.fromHex("%016x".formatted(spanId)));
  }

  private static KeyValue.Builder attribute(String key, String value) {
    return KeyValue.newBuilder().setKey(key).setValue(AnyValue.newBuilder().setStringValue(value));
  }
}
