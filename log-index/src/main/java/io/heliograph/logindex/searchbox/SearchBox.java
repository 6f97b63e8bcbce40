package io.heliograph.logindex.searchbox;

import static java.util.Objects.requireNonNull;

import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads what was typed into the search box. */
public final class SearchBox {

  /** The longest query, in UTF-16 code units. */
  public static final int LENGTH_MAX = 16_384;

  private SearchBox() {}

  /**
   * The filter that {@code text} asks for; an empty text asks for everything. Every name before a
   * colon is taken as a field's name.
   *
   * @throws SearchBoxException if it can't be understood
   */
  public static Filter filter(String text) throws SearchBoxException {
    return filter(text, name -> true);
  }

  /**
   * The same where people paste texts that have colons, too.
   *
   * @param isKey whether a name is the key of an attribute; others are text up to the next space
   * @throws SearchBoxException if it can't be understood
   */
  public static Filter filter(String text, Predicate<String> isKey) throws SearchBoxException {
    return translate(parse(text, isKey), new RegexTotal());
  }

  /**
   * How the first part of a query was read that could be a field's criterion or text, if there is
   * one.
   *
   * @throws SearchBoxException if the query can't be understood
   */
  public static Optional<Reading> reading(String text, Predicate<String> isKey)
      throws SearchBoxException {
    return Reading.first(parse(text, isKey), text);
  }

  /** The field that {@code name} stands for before a colon: an attribute if it is no other. */
  public static Field field(String name) {
    return FieldNames.field(requireNonNull(name, "name"));
  }

  /**
   * The parts of {@code text}, each with its place.
   *
   * @throws SearchBoxException if it isn't in the language
   */
  public static Expression parse(String text) throws SearchBoxException {
    return parse(text, name -> true);
  }

  private static Expression parse(String text, Predicate<String> isKey) throws SearchBoxException {
    requireNonNull(text, "text");
    if (text.length() > LENGTH_MAX) {
      throw new SearchBoxException(
          new Span(LENGTH_MAX, text.length()), "long query", LENGTH_MAX + " characters at most");
    }
    return Parser.parse(text, isKey);
  }

  /** The filter that an expression means. */
  private static Filter translate(Expression expression, RegexTotal regexes)
      throws SearchBoxException {
    return switch (expression) {
      case Expression.Everything ignored -> Filter.ALL;
      case Expression.AllOf(List<Expression> parts, Span ignored) ->
          new Filter.And(all(parts, regexes));
      case Expression.AnyOf(List<Expression> parts, Span ignored) ->
          new Filter.Or(all(parts, regexes));
      case Expression.Negation(Expression part, Span ignored) ->
          Filter.not(translate(part, regexes));
      case Expression.Text(Criterion criterion, Span span) ->
          regexes.counted(BodyFilters.BODY.filter(criterion), span);
      case Expression.TextWithColon(Expression.Name name, Criterion criterion, Span span) ->
          regexes.counted(BodyFilters.BODY.filter(criterion), span);
      case Expression.Condition(Expression.Name name, Criterion criterion, Span span) ->
          regexes.counted(FieldNames.resolve(name).filter(criterion), span);
    };
  }

  private static List<Filter> all(List<Expression> parts, RegexTotal regexes)
      throws SearchBoxException {
    List<Filter> filters = new ArrayList<>(parts.size());
    for (Expression part : parts) {
      filters.add(translate(part, regexes));
    }
    return filters;
  }
}
