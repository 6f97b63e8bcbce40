package io.heliograph.gateway.tempo;

import io.heliograph.gateway.bridge.SpanFilters;
import io.heliograph.syntax.GoDuration;
import io.heliograph.syntax.SyntaxException;
import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.FieldType;
import io.heliograph.traceql.syntax.IntrinsicField;
import io.heliograph.traceql.syntax.Parser;
import io.heliograph.traceql.syntax.Printer;
import io.heliograph.traceql.syntax.Query;
import io.heliograph.traceql.syntax.SpansetExpr;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A field or computed value that a TraceQL query names and the response includes. Immutable.
 *
 * @param text the expression as written in the query
 * @param expression the parsed form; empty if the text is not valid TraceQL
 */
record QueryField(String text, Optional<FieldExpr> expression) {

  private static final Pattern CALCULATED = Pattern.compile("(?:by|avg|min|max|sum)\\((.*)\\)");

  /** The span and trace fields that responses carry outside the attribute list. */
  private static final Set<IntrinsicField> NON_ATTRIBUTE_FIELDS =
      Set.of(
          IntrinsicField.NAME,
          IntrinsicField.DURATION,
          IntrinsicField.ID,
          IntrinsicField.TRACE_ID,
          IntrinsicField.TRACE_DURATION,
          IntrinsicField.ROOT_NAME,
          IntrinsicField.ROOT_SERVICE);

  /** Parses a field expression, or an aggregate or grouping of one. */
  static QueryField of(String text) {
    Matcher calculated = CALCULATED.matcher(text);
    return new QueryField(
        text,
        read("interval(start({}), end({}))", calculated.matches() ? calculated.group(1) : text));
  }

  /**
   * Parses a tag. The fields of intervals are not tags, so {@code interval} can be an attribute.
   */
  static QueryField ofTag(String text) {
    return new QueryField(text, read("{}", text));
  }

  private static Optional<FieldExpr> read(String stage, String text) {
    try {
      return Parser.parse(stage + " | select(" + text + ")") instanceof Query.Spans spans
              && spans.expression() instanceof SpansetExpr.Pipeline pipeline
              && pipeline.stages().size() == 2
              && pipeline.stages().getLast() instanceof SpansetExpr.Select selected
              && selected.fields().size() == 1
          ? Optional.of(selected.fields().getFirst())
          : Optional.empty();
    } catch (SyntaxException e) {
      return Optional.empty();
    }
  }

  /** The span field that is named; empty for any other expression. */
  Optional<FieldExpr.Field> field() {
    return expression.filter(FieldExpr.Field.class::isInstance).map(FieldExpr.Field.class::cast);
  }

  /** Whether responses list it among a span's attributes. */
  boolean isAttribute() {
    return field()
        .filter(field ->
            field instanceof FieldExpr.Intrinsic intrinsic
                && NON_ATTRIBUTE_FIELDS.contains(intrinsic.field()))
        .isEmpty();
  }

  /** Its attribute key in a response, without the scope. */
  String key() {
    return field().map(QueryField::key).filter(key -> !key.isEmpty()).orElse(text);
  }

  private static String key(FieldExpr.Field field) {
    return switch (field) {
      case FieldExpr.Attribute attribute -> attribute.name();
      case FieldExpr.Intrinsic intrinsic -> intrinsic.field().text(false);
      case FieldExpr.OfPoint ofPoint -> Printer.print(ofPoint);
    };
  }

  /** Builds a key-value pair. Durations get units, and an unset value becomes {@code nil}. */
  KeyValue withValue(String name, AnyValue value) {
    boolean isDuration =
        value.hasIntValue()
            && expression.map(FieldExpr::type).equals(Optional.of(FieldType.DURATION));
    AnyValue shown =
        isDuration
            ? SpanFilters.text(GoDuration.printed(value.getIntValue()))
            : value.getValueCase() == AnyValue.ValueCase.VALUE_NOT_SET
                ? SpanFilters.text("nil")
                : value;
    return KeyValue.newBuilder().setKey(name).setValue(shown).build();
  }
}
