package io.heliograph.receiver.redaction;

import static io.heliograph.receiver.redaction.Redactions.TENANT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Bytes;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.ingest.FullException;
import io.heliograph.receiver.ingest.InFlightBytes;
import io.heliograph.receiver.ingest.IngestRequest;
import io.heliograph.receiver.ingest.RedactionCount;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.testkit.prometheus.ProtobufMessage;
import io.heliograph.wire.validation.ItemValidator;
import io.heliograph.wire.validation.Validation;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests unusual encodings, memory, time, and the scope of a rule. */
final class RuleRedactionTest {

  private static final int BODY = 5;
  private static final int ATTRIBUTES = 6;

  private final RuleRedaction redaction =
      Redactions.of(
          List.of(
              Redactions.keys("key", RedactionAction.MASK, "pin"),
              Redactions.words("word", RedactionAction.MASK, "hunter2")));

  private static ProtobufMessage message() {
    return new ProtobufMessage();
  }

  private static ProtobufMessage string(String text) {
    return message().text(1, text);
  }

  private static byte[] attribute(ProtobufMessage keyValue) {
    return message().message(ATTRIBUTES, keyValue).toByteArray();
  }

  private static byte[] nested(int depth) {
    ProtobufMessage value = string("hunter2");
    for (int i = 1; i < depth; i++) {
      value = message().message(5, message().message(1, value));
    }
    return message().message(BODY, value).toByteArray();
  }

  static Stream<Named<byte[]>> oddRecords() {
    byte[] word = message().text(3, "hunter2").toByteArray();
    byte[] group = Bytes.concat(new byte[] {0x6B}, word, new byte[] {0x6C});
    return Stream.of(
        Named.of("key last", attribute(message().message(2, string("hunter1")).text(1, "PIN"))),
        Named.of("key twice", attribute(string("pin").message(2, string("hunter1")).text(1, "a"))),
        Named.of(
            "value twice",
            attribute(string("pin").message(2, string("hunter1")).message(2, string("hunter3")))),
        Named.of(
            "replaced text", message().message(BODY, string("hunter2").varint(3, 1)).toByteArray()),
        Named.of("unknown field", message().text(99, "hunter1").toByteArray()),
        Named.of("unknown field of an attribute", attribute(string("pin").text(9, "hunter1"))),
        Named.of("text in place of a number", message().text(2, "hunter1").toByteArray()),
        Named.of("text as an unknown number", "yhunter1!".getBytes(ISO_8859_1)),
        Named.of("group last", group),
        Named.of("groups before a text", Bytes.concat(group, group, word)),
        Named.of("long varints", "\u009A\u0000\u0087\u0080\u0000hunter2".getBytes(ISO_8859_1)),
        Named.of(
            "no UTF-8", message().bytes(3, "\u00F0hunter2".getBytes(ISO_8859_1)).toByteArray()),
        Named.of("text as ID", message().text(9, "hunter2").toByteArray()),
        Named.of("as deep as allowed", nested(ItemValidator.VALUE_DEPTH_MAX)),
        Named.of("too deep", nested(ItemValidator.VALUE_DEPTH_MAX + 1)),
        Named.of("deeper than a stack", nested(5_000)));
  }

  @ParameterizedTest
  @MethodSource("oddRecords")
  void oddEncoding_letsNothingThrough_andIsAsValidAsBefore(byte[] logRecord) {
    byte[] sent = Redactions.logs(logRecord);

    byte[] kept = Redactions.apply(redaction, Signal.LOGS, TENANT, sent);

    assertThat(new String(sent, ISO_8859_1)).contains("hunter");
    assertThat(new String(kept, ISO_8859_1)).doesNotContain("hunter");
    assertThat(verdict(kept)).isEqualTo(verdict(sent));
    assertThat(redaction.counts(TENANT)).isNotEmpty();
  }

  private static String verdict(byte[] request) {
    Validation validation = new ItemValidator().logs(request, 0, request.length);
    return validation.accepted() + " " + validation.lostIds() + " " + validation.errorMessage();
  }

  @Test
  void request_inWhichNothingMatches_isNotCopied() throws FullException {
    RequestBuffer sent = new RequestBuffer(new InFlightBytes(1 << 20), 1 << 20);
    IngestRequest request =
        Redactions.request(Signal.LOGS, TENANT, sent, Redactions.logsWithBody("hunter3"));

    assertThat(redaction.redact(request).buffer()).isSameAs(sent);
  }

  @Test
  void string_whoseCopiesCannotFit_isTooLarge() {
    InFlightBytes inFlight = new InFlightBytes(1 << 20, new MemoryBudget(1 << 20));
    byte[] bytes = Redactions.logsWithBody(" ".repeat(200_000));
    IngestRequest request =
        Redactions.request(Signal.LOGS, TENANT, new RequestBuffer(inFlight, 1 << 20), bytes);
    long reserved = inFlight.reservedBytes();

    assertThatThrownBy(() -> redaction.redact(request))
        .isInstanceOfSatisfying(
            FullException.class, e -> assertThat(e.fill()).isEqualTo(RequestBuffer.Fill.TOO_LARGE));
    assertThat(inFlight.reservedBytes()).isEqualTo(reserved);
  }

  @Test
  void copy_overTheBudget_isRejectedAndReleased() {
    InFlightBytes inFlight = new InFlightBytes(10_000);
    new RequestBuffer(inFlight, 10_000).extend(3_500);
    byte[] bytes = Redactions.logsWithBody("hunter2" + " ".repeat(1_000));
    IngestRequest request =
        Redactions.request(Signal.LOGS, TENANT, new RequestBuffer(inFlight, 10_000), bytes);
    long reserved = inFlight.reservedBytes();

    assertThatThrownBy(() -> redaction.redact(request))
        .isInstanceOfSatisfying(
            FullException.class,
            e -> assertThat(e.fill()).isEqualTo(RequestBuffer.Fill.OVERLOADED));
    assertThat(inFlight.reservedBytes()).isEqualTo(reserved);
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void pattern_thatWouldTakeQuadraticTime_hidesTheRestOfTheText() {
    RuleRedaction slow =
        Redactions.of(List.of(Redactions.words("a", RedactionAction.DROP, "a*b|a")));

    assertThat(Redactions.text(slow, TENANT, "x " + "a".repeat(100_000) + " y")).isEqualTo("x ");
    assertThat(Redactions.text(slow, TENANT, "a ".repeat(20_000) + "y")).endsWith("  y");
  }

  @Test
  void rule_isForItsTenantsAndSignals_andHashesDifferByTenant() {
    RuleRedaction some =
        Redactions.of(
            List.of(
                new RedactionRule(
                    "name",
                    Set.of("a", "b"),
                    Set.of(Signal.LOGS),
                    RedactionRule.Words.matching("Ann"),
                    RedactionAction.HASH)));

    assertThat(Redactions.text(some, "a", "Ann"))
        .matches("hash:[0-9a-f]{32}")
        .isEqualTo(Redactions.text(some, "a", "Ann"))
        .isNotEqualTo(Redactions.text(some, "b", "Ann"));
    assertThat(some.appliesTo("a", Signal.LOGS)).isTrue();
    assertThat(some.appliesTo("a", Signal.TRACES)).isFalse();
    assertThat(some.appliesTo("c", Signal.LOGS)).isFalse();
    assertThat(some.counts("a")).containsExactly(new RedactionCount("name", "hash", 2));
  }
}
