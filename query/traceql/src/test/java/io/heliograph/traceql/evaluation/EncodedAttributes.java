package io.heliograph.traceql.evaluation;

import io.heliograph.storage.attribute.AttributeColumnsBuilder;
import io.heliograph.traceql.reference.ReferenceSpan.Attribute;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireWriter;
import java.util.List;

/** Writes attributes as OTLP has them. */
final class EncodedAttributes {

  /** The only map there is, as the language shows it. */
  static final FieldValue MAP = new FieldValue.Opaque("{key: \"value\"}");

  private EncodedAttributes() {}

  /** Adds a row. */
  static void add(List<Attribute> attributes, AttributeColumnsBuilder columns) {
    for (Attribute attribute : attributes) {
      byte[] encoded = encoded(attribute.key(), attribute.value());
      columns.add(encoded, 0, encoded.length);
    }
    columns.endRow();
  }

  private static byte[] encoded(String key, FieldValue value) {
    WireWriter out = new WireWriter().string(OtlpTag.KeyValue.KEY, key);
    out.begin(OtlpTag.KeyValue.VALUE);
    write(value, out);
    return out.end().toByteArray();
  }

  private static void write(FieldValue value, WireWriter out) {
    switch (value) {
      case FieldValue.Nil nil -> {}
      case FieldValue.Text(String text) -> out.string(OtlpTag.AnyValue.STRING_VALUE, text);
      case FieldValue.Int(long number) -> out.varint(OtlpTag.AnyValue.INT_VALUE, number);
      case FieldValue.Real(double number) -> out.float64(OtlpTag.AnyValue.DOUBLE_VALUE, number);
      case FieldValue.Bool(boolean flag) -> out.bool(OtlpTag.AnyValue.BOOL_VALUE, flag);
      case FieldValue.Array(List<FieldValue> elements) -> {
        out.begin(OtlpTag.AnyValue.ARRAY_VALUE);
        for (FieldValue element : elements) {
          out.begin(OtlpTag.Values.VALUES);
          write(element, out);
          out.end();
        }
        out.end();
      }
      case FieldValue.Opaque map -> {
        byte[] entry = encoded("key", new FieldValue.Text("value"));
        out.begin(OtlpTag.AnyValue.KVLIST_VALUE).bytes(OtlpTag.Values.VALUES, entry).end();
      }
      default -> throw new IllegalArgumentException("attribute: " + value);
    }
  }
}
