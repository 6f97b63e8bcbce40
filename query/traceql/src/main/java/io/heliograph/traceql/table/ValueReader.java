package io.heliograph.traceql.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.traceql.syntax.FieldType;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.Printer;
import io.heliograph.traceql.syntax.SpanKind;
import io.heliograph.traceql.syntax.SpanStatus;
import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.ArrayView;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.KeyValueView;
import io.heliograph.wire.Slice;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * Converts stored values to TraceQL values.
 *
 * @param type the field's type, which determines how numbers and bytes are interpreted
 */
public record ValueReader(FieldType type) {

  /** Returns the value at an index of its column. */
  public FieldValue at(Values values, int index) {
    return switch (values) {
      case Values.Text text -> text(text.column(), text.column().entryOf(index));
      case Values.Longs longs -> whole(longs.column().at(index));
      case Values.Doubles doubles -> new FieldValue.Real(doubles.column().at(index));
      case Values.Flags flags -> new FieldValue.Bool(flags.column().at(index));
      case Values.Binary binary -> binary(binary, binary.column().entryOf(index));
      case Values.Empty empty -> FieldValue.nil();
    };
  }

  FieldValue text(BytesColumn column, int entry) {
    return new FieldValue.Text(
        new String(column.data(), column.start(entry), column.length(entry), UTF_8));
  }

  FieldValue whole(long number) {
    return switch (type) {
      case DURATION -> new FieldValue.Duration(number);
      case STATUS -> enumOrOpaque(SpanStatus.of(number).map(FieldValue.Status::new), number);
      case KIND -> enumOrOpaque(SpanKind.of(number).map(FieldValue.Kind::new), number);
      case ANY, NIL, TEXT, NUMBER, BOOLEAN -> new FieldValue.Int(number);
    };
  }

  /** Falls back to the raw number for unknown OTLP enum values. */
  private static FieldValue enumOrOpaque(Optional<? extends FieldValue> known, long number) {
    return known.isPresent() ? known.get() : new FieldValue.Opaque(Long.toString(number));
  }

  FieldValue binary(Values.Binary values, int entry) {
    BytesColumn column = values.column();
    if (type == FieldType.TEXT) {
      int start = column.start(entry);
      return new FieldValue.Text(
          HexFormat.of().formatHex(column.data(), start, start + column.length(entry)));
    }
    Slice content = new Slice().wrap(column.data(), column.start(entry), column.length(entry));
    return values.type() == ValueType.ARRAY
        ? array(new ArrayView().wrap(content))
        : new FieldValue.Opaque(opaque(values.type(), content));
  }

  private static String opaque(ValueType type, Slice content) {
    return switch (type) {
      case KVLIST -> map(new AttributesView().wrapValues(content));
      case VERBATIM -> Printer.print(any(new AnyValueView().wrap(content)));
      default -> Base64.getEncoder().encodeToString(content.toByteArray());
    };
  }

  private static FieldValue array(ArrayView view) {
    List<FieldValue> elements = new ArrayList<>();
    for (int i = 0; i < view.size(); i++) {
      elements.add(any(view.at(i)));
    }
    return new FieldValue.Array(elements);
  }

  private static String map(AttributesView view) {
    StringJoiner entries = new StringJoiner(", ", "{", "}");
    for (int i = 0; i < view.size(); i++) {
      KeyValueView entry = view.at(i);
      entries.add(entry.key().utf8() + ": " + Printer.print(any(entry.value())));
    }
    return entries.toString();
  }

  private static FieldValue any(AnyValueView view) {
    return switch (view.type()) {
      case EMPTY, STRING_INDEX -> FieldValue.nil();
      case STRING -> new FieldValue.Text(view.content().utf8());
      case BOOL -> new FieldValue.Bool(view.boolValue());
      case INT -> new FieldValue.Int(view.intValue());
      case DOUBLE -> new FieldValue.Real(view.doubleValue());
      case BYTES -> new FieldValue.Opaque(opaque(ValueType.BYTES, view.content()));
      case ARRAY -> array(view.array());
      case KVLIST -> new FieldValue.Opaque(map(view.kvlist()));
    };
  }
}
