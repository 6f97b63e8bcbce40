package io.heliograph.receiver.redaction;

import static io.heliograph.receiver.redaction.Redactions.TENANT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.ingest.RedactionCount;
import io.heliograph.testkit.prometheus.ProtobufMessage;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rules see the text of journald's arrays of bytes. */
final class JournalRedactorTest {

  private static final int BODY = 5;
  private static final int ATTRIBUTES = 6;

  /** It has invalid UTF-8, and a colour code inside the secret. */
  private static final String LINE = "\u00ff hun\u001b[1mter2 failed";

  private final RuleRedaction redaction =
      Redactions.of(
          List.of(
              Redactions.words("word", RedactionAction.MASK, "hunter2"),
              Redactions.words("noise", RedactionAction.DROP, "noise")));

  private static ProtobufMessage message() {
    return new ProtobufMessage();
  }

  private static byte[] numbers(String text, boolean areDoubles) {
    ArrayValue.Builder array = ArrayValue.newBuilder();
    for (byte one : text.getBytes(ISO_8859_1)) {
      AnyValue.Builder number = AnyValue.newBuilder();
      array.addValues(
          areDoubles ? number.setDoubleValue(one & 0xff) : number.setIntValue(one & 0xff));
    }
    return AnyValue.newBuilder().setArrayValue(array).build().toByteArray();
  }

  private static ProtobufMessage entry(String key, String text) {
    return message().text(1, key).bytes(2, numbers(text, false));
  }

  private static ProtobufMessage map(ProtobufMessage entry) {
    return message().message(6, message().message(1, entry));
  }

  private static ProtobufMessage body(ProtobufMessage entry) {
    return message().message(BODY, map(entry));
  }

  static Stream<Named<ProtobufMessage>> messages() {
    return Stream.of(
        Named.of("integers", body(entry("MESSAGE", LINE))),
        Named.of("doubles", body(message().text(1, "MESSAGE").bytes(2, numbers(LINE, true)))),
        Named.of("key twice", body(entry("other", LINE).text(1, "MESSAGE"))),
        Named.of("key that a rule shortens", body(entry("MESSAGEnoise", LINE))),
        Named.of(
            "value in two parts",
            body(
                entry("MESSAGE", LINE.substring(0, 4))
                    .bytes(2, numbers(LINE.substring(4), false)))),
        Named.of(
            "body in two parts",
            body(entry("PRIORITY", "3")).message(BODY, map(entry("MESSAGE", LINE)))));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void message_withAMatch_becomesTheRedactedString(ProtobufMessage logRecord)
      throws InvalidProtocolBufferException {
    byte[] sent = Redactions.logs(logRecord.toByteArray());

    KeyValue kept =
        ExportLogsServiceRequest.parseFrom(Redactions.apply(redaction, Signal.LOGS, TENANT, sent))
            .getResourceLogs(0)
            .getScopeLogs(0)
            .getLogRecords(0)
            .getBody()
            .getKvlistValue()
            .getValuesList()
            .getLast();

    assertThat(kept.getKey()).isEqualTo("MESSAGE");
    assertThat(kept.getValue().getStringValue()).isEqualTo("\ufffd [REDACTED] failed");
    assertThat(redaction.counts(TENANT)).contains(new RedactionCount("word", "mask", 1));
  }

  @Test
  void otherArrays_areUnchanged() {
    byte[] sent =
        Redactions.logs(
            body(entry("MESSAGE", "\u001b[1mhunter3"))
                .message(BODY, map(entry("sizes", LINE)))
                .message(ATTRIBUTES, entry("MESSAGE", LINE))
                .message(ATTRIBUTES, message().text(1, "a").message(2, map(entry("MESSAGE", LINE))))
                .toByteArray());

    assertThat(Redactions.apply(redaction, Signal.LOGS, TENANT, sent)).isEqualTo(sent);
  }
}
