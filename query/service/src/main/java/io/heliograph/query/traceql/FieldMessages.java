package io.heliograph.query.traceql;

import io.heliograph.traceql.evaluation.Label;
import io.heliograph.traceql.syntax.FieldValue;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.KeyValue;

/** Converts TraceQL values: durations to nanoseconds, enums to strings, nil to an unset value. */
final class FieldMessages {

  private FieldMessages() {}

  static KeyValue label(Label label) {
    return keyValue(label.name(), label.value());
  }

  static KeyValue keyValue(String name, FieldValue value) {
    return KeyValue.newBuilder().setKey(name).setValue(value(value)).build();
  }

  private static AnyValue value(FieldValue value) {
    AnyValue.Builder message = AnyValue.newBuilder();
    switch (value) {
      case FieldValue.Nil ignored -> {}
      case FieldValue.Text(String text) -> message.setStringValue(text);
      case FieldValue.Int(long number) -> message.setIntValue(number);
      case FieldValue.Real(double number) -> message.setDoubleValue(number);
      case FieldValue.Duration(long nanos) -> message.setIntValue(nanos);
      case FieldValue.Bool(boolean flag) -> message.setBoolValue(flag);
      case FieldValue.Status(var status) -> message.setStringValue(status.word());
      case FieldValue.Kind(var kind) -> message.setStringValue(kind.word());
      case FieldValue.Array array -> {
        ArrayValue.Builder elements = ArrayValue.newBuilder();
        array.elements().forEach(element -> elements.addValues(value(element)));
        message.setArrayValue(elements);
      }
      case FieldValue.Opaque(String text) -> message.setStringValue(text);
    }
    return message.build();
  }
}
