package io.heliograph.access.gate;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Joiner;
import com.google.common.hash.Hashing;
import com.google.protobuf.Message;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.util.List;
import java.util.Set;

/**
 * Keeps the text that a request deletes out of the audit log. Fields, comparisons and the range
 * stay. Each value becomes a checksum, which can confirm a guess but is too short to reveal it.
 */
final class DeletionAudit {

  private static final int CHECKSUM_DIGITS = 4;

  /** The strings that name a field. */
  private static final Set<String> KEPT = Set.of("attribute", "intrinsic");

  private DeletionAudit() {}

  static Message masked(Message message) {
    if (message instanceof AnyValue value && !value.hasArrayValue()) {
      String text =
          value.hasBytesValue()
              ? value.getBytesValue().toStringUtf8()
              : Joiner.on("").join(value.getAllFields().values());
      return AnyValue.newBuilder().setStringValue(checksum(text)).build();
    }
    Message.Builder masked = message.newBuilderForType();
    message
        .getAllFields()
        .forEach((field, value) ->
            masked.setField(field, KEPT.contains(field.getName()) ? value : maskedValue(value)));
    return masked.build();
  }

  private static Object maskedValue(Object value) {
    return switch (value) {
      case Message message -> masked(message);
      case List<?> list -> list.stream().map(DeletionAudit::maskedValue).toList();
      case String text -> checksum(text);
      default -> value;
    };
  }

  private static String checksum(String text) {
    return "sha256:"
        + Hashing.sha256().hashString(text, UTF_8).toString().substring(0, CHECKSUM_DIGITS);
  }
}
