package io.heliograph.receiver.redaction;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.ingest.FullException;
import io.heliograph.receiver.ingest.InFlightBytes;
import io.heliograph.receiver.ingest.IngestRequest;
import io.heliograph.receiver.ingest.Redaction;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.testkit.prometheus.ProtobufMessage;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;

/** Applies rules to bytes, and checks that all memory is released. */
final class Redactions {

  static final String TENANT = "shop";
  static final String KEY = "the key of the server";

  private Redactions() {}

  static RuleRedaction of(List<RedactionRule> rules) {
    return new RuleRedaction(rules, () -> KEY.getBytes(UTF_8));
  }

  static RedactionRule keys(String name, RedactionAction action, String... globs) {
    return new RedactionRule(name, new RedactionRule.Keys(List.of(globs)), action);
  }

  static RedactionRule words(String name, RedactionAction action, String pattern) {
    return new RedactionRule(name, RedactionRule.Words.matching(pattern), action);
  }

  static IngestRequest request(Signal signal, String tenant, RequestBuffer buffer, byte[] bytes) {
    assertThat(buffer.append(bytes, 0, bytes.length)).isEqualTo(RequestBuffer.Fill.COMPLETE);
    return new IngestRequest(signal, tenant, ServiceScope.ALL, buffer, "", "grpc");
  }

  static byte[] apply(Redaction redaction, Signal signal, String tenant, byte[] bytes) {
    InFlightBytes inFlight = new InFlightBytes(Long.MAX_VALUE);
    RequestBuffer open = new RequestBuffer(inFlight, 64 << 20);
    try {
      Redaction.Redacted redacted = redaction.redact(request(signal, tenant, open, bytes));
      open = redacted.buffer();
      redacted.count().run();
      return Arrays.copyOf(open.bytes(), open.length());
    } catch (FullException e) {
      throw new UncheckedIOException(e);
    } finally {
      open.close();
      assertThat(inFlight.reservedBytes()).isZero();
    }
  }

  /** A request of one log record. */
  static byte[] logs(byte[] logRecord) {
    return new ProtobufMessage()
        .message(1, new ProtobufMessage().message(2, new ProtobufMessage().bytes(2, logRecord)))
        .toByteArray();
  }

  static byte[] logsWithBody(String body) {
    return logs(
        new ProtobufMessage().message(5, new ProtobufMessage().text(1, body)).toByteArray());
  }

  /** Redacts a string as the body of a log record. */
  static String text(Redaction redaction, String tenant, String body) {
    try {
      return ExportLogsServiceRequest.parseFrom(
              apply(redaction, Signal.LOGS, tenant, logsWithBody(body)))
          .getResourceLogs(0)
          .getScopeLogs(0)
          .getLogRecords(0)
          .getBody()
          .getStringValue();
    } catch (InvalidProtocolBufferException e) {
      throw new UncheckedIOException(e);
    }
  }
}
