package io.heliograph.query.plan;

import io.heliograph.base.text.ShortText;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats a storage filter for display. */
final class FilterText {

  /** The maximum number of parts or values shown. */
  private static final int MAX_SHOWN = 10;

  private static final int LENGTH_MAX = 1_000;

  private FilterText() {}

  /** The text of a filter, such as {@code service = "orders" and body contains "timeout"}. */
  static String of(Filter filter) {
    return switch (filter) {
      case Filter.All all -> "everything";
      case Filter.None none -> "nothing";
      case Filter.And(List<Filter> parts) -> joined(parts, FilterText::part, " and ");
      case Filter.Or(List<Filter> parts) -> joined(parts, FilterText::part, " or ");
      case Filter.Not(Filter part) -> "not " + part(part);
      case Filter.Compare(Field field, Filter.Comparison comparison, Value value) ->
          field(field) + " " + sign(comparison) + " " + value(value);
      case Filter.In(Field field, List<Value> values) ->
          values.size() == 1
              ? field(field) + " = " + value(values.getFirst())
              : field(field) + " in (" + joined(values, FilterText::value, ", ") + ")";
      case Filter.Exists(Field field) -> field(field) + " exists";
      case Filter.Regex(Field field, String pattern) ->
          field(field) + " matches " + quoted(pattern);
      case Filter.Word(Field field, String word) -> field(field) + " has the word " + quoted(word);
      case Filter.Phrase(Field field, String text) ->
          field(field) + " has the phrase " + quoted(text);
      case Filter.WordPrefix(Field field, String prefix) ->
          field(field) + " has a word that begins with " + quoted(prefix);
      case Filter.Substring(Field field, String text, boolean ignoreCase) ->
          field(field) + " contains " + quoted(text) + (ignoreCase ? " ignoring case" : "");
    };
  }

  private static String part(Filter part) {
    return switch (part) {
      case Filter.And(List<Filter> parts) when parts.size() > 1 -> "(" + of(part) + ")";
      case Filter.Or(List<Filter> parts) when parts.size() > 1 -> "(" + of(part) + ")";
      default -> of(part);
    };
  }

  private static <T> String joined(List<T> parts, Function<T, String> text, String separator) {
    String shown = parts.stream().limit(MAX_SHOWN).map(text).collect(Collectors.joining(separator));
    int others = parts.size() - MAX_SHOWN;
    return others > 0 ? shown + separator + others + " others" : shown;
  }

  private static String field(Field field) {
    return switch (field) {
      case Field.Intrinsic(String name) -> name;
      case Field.Attribute attribute ->
          attribute.levels().size() == 1
              ? level(attribute.levels().iterator().next()) + attribute.name()
              : attribute.name();
    };
  }

  private static String level(Level level) {
    return level == Level.ITEM ? "" : level.name().toLowerCase(Locale.ROOT) + ".";
  }

  private static String sign(Filter.Comparison comparison) {
    return switch (comparison) {
      case EQUAL -> "=";
      case NOT_EQUAL -> "!=";
      case LESS -> "<";
      case LESS_OR_EQUAL -> "<=";
      case GREATER -> ">";
      case GREATER_OR_EQUAL -> ">=";
    };
  }

  private static String value(Value value) {
    return switch (value) {
      case Value.Text text -> quoted(text.utf8().utf8());
      case Value.Int number -> Long.toString(number.value());
      case Value.Real number -> Double.toString(number.value());
      case Value.Bool bool -> Boolean.toString(bool.value());
      case Value.Binary binary -> HexFormat.of().formatHex(binary.bytes().toArray());
    };
  }

  private static String quoted(String text) {
    return '"' + shortened(text) + '"';
  }

  /** Truncates a long string. */
  static String shortened(String text) {
    return ShortText.of(text, LENGTH_MAX);
  }
}
