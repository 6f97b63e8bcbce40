package io.heliograph.access.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.testkit.VirtualClock;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The log records that an operator finds in the tenant _audit. */
@Timeout(60)
class AuditRecordsTest {
  private static final AuditEvent DENIAL =
      new AuditEvent(AuditEvent.Kind.REFUSAL, "", "", "", "login", "", "no role", "");

  private final VirtualClock clock = new VirtualClock(Instant.ofEpochSecond(1));
  private final List<LogRecord> written = Collections.synchronizedList(new ArrayList<>());

  private AuditLog start() {
    return AuditLog.start(this::write, true, clock);
  }

  private boolean write(byte[] request) {
    try {
      ResourceLogs logs = ExportLogsServiceRequest.parseFrom(request).getResourceLogs(0);
      written.addAll(logs.getScopeLogs(0).getLogRecordsList());
      return true;
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  private static AuditEvent change(String request) {
    return new AuditEvent(
        AuditEvent.Kind.CHANGE, "ada", "id", "firm", "Flush", request, "ok", "192.0.2.1");
  }

  private static List<String> attributes(LogRecord record) {
    return record.getAttributesList().stream()
        .map(attribute -> attribute.getKey() + "=" + attribute.getValue().getStringValue())
        .toList();
  }

  @Test
  void change_has_the_documented_attributes_and_its_request_in_the_body() {
    try (AuditLog audit = start()) {
      audit.note(change("signal: logs"));
    }

    LogRecord record = Iterables.getOnlyElement(written);
    assertThat(record.getTimeUnixNano()).isEqualTo(clock.unixNanos());
    assertThat(record.getSeverityNumber()).isEqualTo(SeverityNumber.SEVERITY_NUMBER_INFO);
    assertThat(record.getBody().getStringValue()).isEqualTo("ada: Flush in firm: ok: signal: logs");
    assertThat(attributes(record))
        .containsExactly(
            "audit.kind=change",
            "audit.principal=ada",
            "audit.credential=id",
            "audit.tenant=firm",
            "audit.action=Flush",
            "audit.request=signal: logs",
            "audit.outcome=ok",
            "client.address=192.0.2.1");
  }

  @Test
  void denial_is_a_warning_without_the_unknown_attributes() {
    try (AuditLog audit = start()) {
      audit.note(DENIAL);
    }

    LogRecord record = Iterables.getOnlyElement(written);
    assertThat(record.getSeverityNumber()).isEqualTo(SeverityNumber.SEVERITY_NUMBER_WARN);
    assertThat(record.getBody().getStringValue()).isEqualTo("somebody: login: no role");
    assertThat(attributes(record))
        .containsExactly("audit.kind=refusal", "audit.action=login", "audit.outcome=no role");
  }

  @Test
  void long_request_is_truncated() {
    try (AuditLog audit = start()) {
      audit.note(change("a".repeat(5_000)));
    }

    assertThat(written.getFirst().getBody().getStringValue()).hasSize(4_096).endsWith("a…");
  }

  @Test
  void denials_beyond_50_per_second_leave_a_gap_until_the_next_second() {
    try (AuditLog audit = start()) {
      IntStream.range(0, 50).forEach(_ -> audit.note(DENIAL));
      assertThat(audit.record(DENIAL).join()).isFalse();
      clock.advance(Duration.ofSeconds(1));
      assertThat(audit.record(DENIAL).join()).isTrue();
    }

    assertThat(written)
        .extracting(record -> attributes(record).getFirst())
        .hasSize(52)
        .containsOnlyOnce("audit.kind=gap");
  }

  @Test
  void event_that_the_log_rejects_until_shutdown_is_reported_as_lost() {
    CompletableFuture<Boolean> isKept;
    try (AuditLog audit = AuditLog.start(_ -> false, true, clock)) {
      isKept = audit.record(change(""));
    }

    assertThat(isKept).isCompletedWithValue(false);
  }
}
