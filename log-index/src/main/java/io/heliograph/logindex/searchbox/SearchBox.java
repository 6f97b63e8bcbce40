package io.heliograph.logindex.searchbox;

import static java.util.Objects.requireNonNull;

import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Parses search box queries. */
public final class SearchBox {

  /** The longest query, in UTF-16 code units. */
  public static final int LENGTH_MAX = 16_384;

  private SearchBox() {}

  /**
   * Translates {@code text} to a filter. An empty query matches everything. Every name before a
   * colon is treated as a field name.
   *
   * @throws SearchBoxException if the query is invalid
   */
  public static Filter filter(String text) throws SearchBoxException {
    return translate(parse(text), new RegexTotal());
  }

  /**
   * Translates a query that may include pasted text with colons.
   *
   * @param isKey whether a name is an attribute key; other unknown names are text up to the next
   *     space
   * @throws SearchBoxException if the query is invalid
   */
  public static Filter filter(String text, Predicate<String> isKey) throws SearchBoxException {
    return translate(parse(text, isKey), new RegexTotal());
  }

  /**
   * Returns the interpretation of the first part of a query that could be either a field condition
   * or text, if there is one.
   *
   * @throws SearchBoxException if the query is invalid
   */
  public static Optional<Interpretation> reading(String text, Predicate<String> isKey)
      throws SearchBoxException {
    return Interpretation.first(parse(text, isKey), text);
  }

  /** Resolves a {@code name} before a colon to a built-in field, or else to an attribute. */
  public static Field field(String name) {
    return FieldNames.field(requireNonNull(name, "name"));
  }

  /**
   * Parses {@code text} into an expression whose parts carry their locations.
   *
   * @throws SearchBoxException if the query has a syntax error
   */
  public static Expression parse(String text) throws SearchBoxException {
    return parse(text, name -> true);
  }

  private static Expression parse(String text, Predicate<String> isKey) throws SearchBoxException {
    requireNonNull(text, "text");
    if (text.length() > LENGTH_MAX) {
      throw new SearchBoxException(
          new TextRange(LENGTH_MAX, text.length()),
          "query too long",
          LENGTH_MAX + " characters at most");
    }
    return Parser.parse(text, isKey);
  }

  /** Translates an expression to a filter. */
  private static Filter translate(Expression expression, RegexTotal regexes)
      throws SearchBoxException {
    return switch (expression) {
      case Expression.Everything ignored -> Filter.ALL;
      case Expression.AllOf(List<Expression> parts, TextRange ignored) ->
          new Filter.And(all(parts, regexes));
      case Expression.AnyOf(List<Expression> parts, TextRange ignored) ->
          new Filter.Or(all(parts, regexes));
      case Expression.Negation(Expression part, TextRange ignored) ->
          Filter.not(translate(part, regexes));
      case Expression.Text(Criterion criterion, TextRange span) ->
          regexes.counted(WordFilters.unnamed(criterion), span);
      case Expression.TextWithColon(Expression.Name name, Criterion criterion, TextRange span) ->
          regexes.counted(WordFilters.unnamed(criterion), span);
      case Expression.Condition(Expression.Name name, Criterion criterion, TextRange span) ->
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
