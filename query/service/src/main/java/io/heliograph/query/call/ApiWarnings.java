package io.heliograph.query.call;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes and reads the warnings of any API message. Its field {@code warnings} has the texts, and
 * {@code warning_kinds} maps each text to its kind.
 */
public final class ApiWarnings {
  static final String TEXTS = "warnings";

  private static final String KINDS = "warning_kinds";
  private static final String ENUM_PREFIX = "WARNING_KIND_";

  private ApiWarnings() {}

  /** Adds the warnings that a message lacks, with their kinds if it has a field for those. */
  public static <B extends Message.Builder> B add(B message, Collection<Warning> warnings) {
    Descriptor type = message.getDescriptorForType();
    for (Warning warning : warnings) {
      FieldDescriptor texts = type.findFieldByName(TEXTS);
      FieldDescriptor kinds = type.findFieldByName(KINDS);
      if (!((List<?>) message.getField(texts)).contains(warning.text())) {
        message.addRepeatedField(texts, warning.text());
        if (kinds != null) {
          message.addRepeatedField(kinds, entry(message.newBuilderForField(kinds), warning));
        }
      }
    }
    return message;
  }

  private static Message entry(Message.Builder entry, Warning warning) {
    Descriptor type = entry.getDescriptorForType();
    FieldDescriptor value = type.findFieldByName("value");
    return entry
        .setField(type.findFieldByName("key"), warning.text())
        .setField(value, value.getEnumType().findValueByName(ENUM_PREFIX + warning.kind()))
        .build();
  }

  /** Reads the warnings of a message that has both fields. The default kind is OTHER. */
  public static List<Warning> of(Message message) {
    Map<Object, WarningKind> kinds = new HashMap<>();
    for (Object entry : (List<?>) field(message, KINDS)) {
      EnumValueDescriptor value = (EnumValueDescriptor) field((Message) entry, "value");
      kinds.put(field((Message) entry, "key"), kind(value.getName()));
    }
    List<?> texts = (List<?>) field(message, TEXTS);
    return texts.stream()
        .map(text -> new Warning(kinds.getOrDefault(text, WarningKind.OTHER), (String) text))
        .toList();
  }

  private static WarningKind kind(String apiName) {
    return WarningKind.named(apiName.replace(ENUM_PREFIX, ""));
  }

  private static Object field(Message message, String name) {
    return message.getField(message.getDescriptorForType().findFieldByName(name));
  }
}
