package io.heliograph.traceql.condition;

import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.filter.ColumnResolver;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.SharedPageFilter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.FieldOperator;
import io.heliograph.traceql.syntax.FieldType;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.IntrinsicField;
import io.heliograph.traceql.table.Sources;
import io.heliograph.traceql.table.StoredField;
import io.heliograph.traceql.table.ValueReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** Compiles comparisons between a field and a constant to filters. */
record ConstantComparison(Sources sources) {

  /** A placeholder field for matching a regular expression against values instead of rows. */
  private static final Field VALUE_FIELD = Field.intrinsic("value");

  Filter filter(FieldExpr.Field field, FieldOperator operator, FieldValue constant) {
    if (constant instanceof FieldValue.Nil) {
      Filter exists = Filter.exists(presence(field));
      return operator == FieldOperator.EQUAL ? Filter.not(exists) : exists;
    }
    if (field instanceof FieldExpr.OfPoint(_, FieldExpr.Intrinsic intrinsic, _)) {
      return intrinsic(field, intrinsic.field(), operator, constant);
    }
    if (field instanceof FieldExpr.Intrinsic intrinsic) {
      return intrinsic(field, intrinsic.field(), operator, constant);
    }
    Field name = sources.of(field);
    return operator.isNegative()
        ? Filter.or(
            stored(single(name), operator, constant),
            oneByOne(field, ConstantComparison::isArray, operator, constant))
        : stored(name, operator, constant);
  }

  /** Every query for roots tests the parent IDs, whose values are costly to read. */
  private Field presence(FieldExpr.Field field) {
    Field values = sources.of(field);
    if (field instanceof FieldExpr.Intrinsic(IntrinsicField intrinsic, _, _)
        && intrinsic == IntrinsicField.PARENT_ID) {
      Field stored = StoredField.of(intrinsic).orElseThrow();
      return sources.add(table -> table.spans().resolveForPresence(stored));
    }
    return values;
  }

  private Filter intrinsic(
      FieldExpr.Field field,
      IntrinsicField intrinsic,
      FieldOperator operator,
      FieldValue constant) {
    int idLength = StoredField.idLength(intrinsic);
    if (idLength == 0) {
      return stored(sources.of(field), operator, numbered(field.type(), constant));
    }
    Optional<Filter> equality = ofId(sources.of(field), operator, constant, idLength);
    return equality.orElseGet(() -> oneByOne(field, values -> true, operator, constant));
  }

  /** Converts a status or kind keyword to its OTLP number if the field has that type. */
  static FieldValue numbered(FieldType type, FieldValue constant) {
    return switch (constant) {
      case FieldValue.Status status when type == FieldType.STATUS ->
          new FieldValue.Int(status.status().number());
      case FieldValue.Kind kind when type == FieldType.KIND ->
          new FieldValue.Int(kind.kind().number());
      default -> constant;
    };
  }

  /** Compares an ID as bytes. Returns empty if the comparison needs the hexadecimal string. */
  static Optional<Filter> ofId(
      Field name, FieldOperator operator, FieldValue constant, int length) {
    boolean isEquality = operator == FieldOperator.EQUAL || operator == FieldOperator.NOT_EQUAL;
    if (!isEquality || !(constant instanceof FieldValue.Text(String text))) {
      return Optional.empty();
    }
    Filter ifInvalidId = operator == FieldOperator.EQUAL ? Filter.NONE : Filter.exists(name);
    return Optional.of(
        StoredField.id(text, length)
            .map(id -> Filter.compare(name, comparison(operator), Value.of(id)))
            .orElse(ifInvalidId));
  }

  /** Compares a field that is not an ID. */
  private Filter stored(Field name, FieldOperator operator, FieldValue constant) {
    return operator == FieldOperator.NOT_MATCHES
        ? Filter.exists(unmatched(name, text(constant)))
        : plain(name, operator, constant);
  }

  private static String text(FieldValue constant) {
    return ((FieldValue.Text) constant).text();
  }

  /** Translates a comparison to a store filter. Negated regex matches are not supported. */
  static Filter plain(Field name, FieldOperator operator, FieldValue constant) {
    if (operator == FieldOperator.MATCHES) {
      return new Filter.Regex(name, text(constant));
    }
    Filter.Comparison comparison = comparison(operator);
    return switch (constant) {
      case FieldValue.Text(String text) -> Filter.compare(name, comparison, Value.of(text));
      case FieldValue.Int(long number) -> Filter.compare(name, comparison, Value.of(number));
      case FieldValue.Duration(long nanos) -> Filter.compare(name, comparison, Value.of(nanos));
      case FieldValue.Real(double number) -> Filter.compare(name, comparison, Value.of(number));
      case FieldValue.Bool(boolean flag) -> Filter.compare(name, comparison, Value.of(flag));
      case FieldValue.Status status -> Filter.NONE;
      case FieldValue.Kind kind -> Filter.NONE;
      case FieldValue.Nil nil -> Filter.NONE;
      case FieldValue.Array array -> Filter.NONE;
      case FieldValue.Opaque opaque -> Filter.NONE;
    };
  }

  static Filter.Comparison comparison(FieldOperator operator) {
    return switch (operator) {
      case EQUAL -> Filter.Comparison.EQUAL;
      case NOT_EQUAL -> Filter.Comparison.NOT_EQUAL;
      case LESS -> Filter.Comparison.LESS;
      case LESS_OR_EQUAL -> Filter.Comparison.LESS_OR_EQUAL;
      case GREATER -> Filter.Comparison.GREATER;
      case GREATER_OR_EQUAL -> Filter.Comparison.GREATER_OR_EQUAL;
      default ->
          throw new IllegalArgumentException("unknown comparison operator: " + operator.text());
    };
  }

  /** Returns a field with the strings that do not match a regular expression. */
  private Field unmatched(Field name, String pattern) {
    SharedPageFilter regex = SharedPageFilter.compile(new Filter.Regex(VALUE_FIELD, pattern));
    return sources.add(table -> {
      List<Values> found = new ArrayList<>();
      for (Values values : table.resolve(name)) {
        if (values instanceof Values.Text text) {
          RowSet matching = regex.evaluate(new SingleValueRows(text), table.budget());
          found.add(chosen(values, value -> !matching.contains(value)));
        }
      }
      return found;
    });
  }

  /** Presents each value as a row of its own. */
  private record SingleValueRows(Values.Text values) implements ColumnResolver {
    @Override
    public int rowCount() {
      return values.count();
    }

    @Override
    public List<Values> resolve(Field field) {
      return List.of(new Values.Text(values.column(), ValueRows.identity()));
    }
  }

  /** Returns a field with only the non-array values. */
  private Field single(Field name) {
    return sources.add(
        table -> table.resolve(name).stream().filter(values -> !isArray(values)).toList());
  }

  /** Compares the selected values of a field one by one. Used for arrays, and IDs as strings. */
  private Filter oneByOne(
      FieldExpr.Field field,
      Predicate<Values> isSelected,
      FieldOperator operator,
      FieldValue constant) {
    Field name = sources.of(field);
    Predicate<FieldValue> test = Comparisons.with(operator, constant);
    ValueReader reader = new ValueReader(field.type());
    return Filter.exists(
        sources.add(table ->
            table.resolve(name).stream()
                .filter(isSelected)
                .map(values -> chosen(values, value -> test.test(reader.at(values, value))))
                .toList()));
  }

  private static boolean isArray(Values values) {
    return values instanceof Values.Binary binary && binary.type() == ValueType.ARRAY;
  }

  /** Returns a marker field that exists on the rows of the selected values. */
  private static Values chosen(Values values, IntPredicate isChosen) {
    return new Values.Empty(values.count(), ValueRows.identity(isChosen).andThen(values.rows()));
  }
}
