package io.heliograph.gateway.jaeger.rpc;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Map;

/**
 * Accesses a message's fields by name. Jaeger's APIs have separate message types with the same
 * field names. Immutable.
 */
record Fields(Message message) {

  private FieldDescriptor field(String name) {
    return requireNonNull(message.getDescriptorForType().findFieldByName(name), name);
  }

  boolean has(String name) {
    return message.hasField(field(name));
  }

  <T> T value(String name, Class<T> type) {
    return type.cast(message.getField(field(name)));
  }

  String text(String name) {
    return value(name, String.class);
  }

  Fields part(String name) {
    return new Fields(value(name, Message.class));
  }

  /** The elements of a list of messages, or the entries of a map. */
  List<Fields> parts(String name) {
    List<?> parts = value(name, List.class);
    return parts.stream().map(part -> new Fields((Message) part)).toList();
  }

  /**
   * Builds a message.
   *
   * @param values the values, keyed by field name: a map for a message, a list for a repeated field
   */
  static Message build(Message.Builder message, Map<?, ?> values) {
    values.forEach((name, value) -> {
      FieldDescriptor field = message.getDescriptorForType().findFieldByName((String) name);
      if (value instanceof List<?> elements) {
        elements.forEach(
            each -> message.addRepeatedField(field, toFieldValue(message, field, each)));
      } else {
        message.setField(field, toFieldValue(message, field, value));
      }
    });
    return message.build();
  }

  private static Object toFieldValue(Message.Builder owner, FieldDescriptor field, Object value) {
    return value instanceof Map<?, ?> members
        ? build(owner.newBuilderForField(field), members)
        : value;
  }
}
