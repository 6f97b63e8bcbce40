package io.heliograph.logql.pipeline;

import io.heliograph.logql.literal.LinePattern;
import io.heliograph.logql.literal.TextRegex;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import java.util.List;
import java.util.Optional;

/** Translates line filters to filters of the storage engine. */
public final class LineFilterTranslation {

  private static final Field BODY = Field.intrinsic("body");

  private LineFilterTranslation() {}

  /**
   * Returns the filter for string bodies that match {@code operand}, ignoring any negation in
   * {@code match}. Empty if the storage engine has no such filter.
   */
  public static Optional<Filter> of(Stage.LineMatch match, Stage.Operand operand) {
    return of(BODY, match, operand);
  }

  /**
   * Returns a filter that matches at least the strings of a field that match {@code operand},
   * ignoring any negation in {@code match}.
   */
  public static Filter superset(Field field, Stage.LineMatch match, Stage.Operand operand) {
    if (!match.isPattern() || operand.isAddress()) {
      return of(field, match, operand).orElse(Filter.ALL);
    }
    List<Filter> literals =
        LinePattern.withoutLabels(operand.text()).literals().stream()
            .<Filter>map(text -> new Filter.Substring(field, text, false))
            .toList();
    return literals.isEmpty() ? Filter.ALL : new Filter.And(literals);
  }

  private static Optional<Filter> of(Field field, Stage.LineMatch match, Stage.Operand operand) {
    String text = operand.text();
    if (operand.isAddress() || text.isEmpty()) {
      return Optional.empty();
    }
    return switch (match) {
      case CONTAINS, NOT_CONTAINS -> Optional.of(new Filter.Substring(field, text, false));
      case REGEX, NOT_REGEX ->
          Optional.of("(?s).*(?:" + text + ").*")
              .filter(TextRegex::hasAutomaton)
              .map(pattern -> new Filter.Regex(field, pattern));
      case PATTERN, NOT_PATTERN -> Optional.empty();
    };
  }
}
