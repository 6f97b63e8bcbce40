package io.heliograph.logindex.searchbox;

import static io.heliograph.logindex.searchbox.PastedLine.quoted;

import io.heliograph.storage.filter.Field;
import java.util.List;
import java.util.Optional;

/**
 * The interpretation of an ambiguous part of a query: {@code order:17} is either an attribute
 * condition or text. Immutable.
 *
 * @param part the part as written in the query
 * @param name the text before its colon
 * @param isText whether the part was searched for in the bodies
 * @param otherQuery the query rewritten to force the other interpretation
 */
public record Interpretation(String part, String name, boolean isText, String otherQuery) {

  static Optional<Interpretation> first(Expression expression, String query) {
    return switch (expression) {
      case Expression.Everything ignored -> Optional.empty();
      case Expression.Text ignored -> Optional.empty();
      case Expression.AllOf(List<Expression> parts, TextRange ignored) -> first(parts, query);
      case Expression.AnyOf(List<Expression> parts, TextRange ignored) -> first(parts, query);
      case Expression.Negation(Expression part, TextRange ignored) -> first(part, query);
      case Expression.TextWithColon(Expression.Name name, Criterion ignored, TextRange span) ->
          ofText(name, span, query);
      case Expression.Condition(Expression.Name name, Criterion criterion, TextRange span) ->
          mayBeText(name, criterion) ? Optional.of(ofField(name, span, query)) : Optional.empty();
    };
  }

  private static Optional<Interpretation> first(List<Expression> parts, String query) {
    return parts.stream().flatMap(part -> first(part, query).stream()).findFirst();
  }

  private static boolean mayBeText(Expression.Name name, Criterion criterion) {
    boolean isAttribute =
        name.isQuoted() || FieldNames.field(name.text()) instanceof Field.Attribute;
    return isAttribute
        && switch (criterion) {
          case Criterion.Word ignored -> true;
          case Criterion.Quoted ignored -> true;
          case Criterion.Glob ignored -> false;
          case Criterion.Regex ignored -> false;
          case Criterion.Present ignored -> false;
          case Criterion.Compare ignored -> false;
          case Criterion.OneOf ignored -> false;
        };
  }

  private static Interpretation ofField(Expression.Name name, TextRange span, String query) {
    String part = query.substring(span.start(), span.end());
    return new Interpretation(part, name.text(), false, replace(query, span, quoted(part)));
  }

  /** Returns empty if no value follows the colon, as the part then cannot be a field condition. */
  private static Optional<Interpretation> ofText(
      Expression.Name name, TextRange span, String query) {
    String part = query.substring(span.start(), span.end());
    String value = part.substring(name.text().length() + 1);
    return value.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Interpretation(
                part, name.text(), true, replace(query, span, quoted(name.text()) + ":" + value)));
  }

  private static String replace(String query, TextRange span, String part) {
    return query.substring(0, span.start()) + part + query.substring(span.end());
  }
}
