package io.heliograph.upgrade.logs;

import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.WordMatcher;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A thinning decision has the text of a search, not its filter. This class takes today's filter of
 * that text, and removes the parts that the search box of former rules did not add.
 */
final class FormerSearches {

  /** Only the pattern of a pair such as {@code 54=1} has this. */
  private static final String PAIR = "(?:[=:]|u003d|%3d)";

  /** The pattern of a word with a star, such as {@code sm*h}, begins like this. */
  private static final String WORD_WITH_STAR = "(?:(?s:.*)(?:[^\\pL\\pN\\pM_]|";

  /** There, each escaped letter begins like this. */
  private static final String ESCAPED_LETTER = "\\\\*\\\\u(?:";

  /** An escaped letter that matches nothing, because no position is a boundary and is none. */
  private static final String NO_LETTER = "\\b\\B(?:";

  private FormerSearches() {}

  static Filter of(Filter current, TextRules rules) {
    UnaryOperator<Filter> former = part -> of(part, rules);
    return switch (current) {
      case Filter.And(List<Filter> parts) when rules == TextRules.V1 && isPair(parts) ->
          parts.getFirst();
      case Filter.Or(List<Filter> parts) when rules == TextRules.V1 && hasEscapes(parts) ->
          parts.getFirst();
      case Filter.And(List<Filter> parts) -> new Filter.And(parts.stream().map(former).toList());
      case Filter.Or(List<Filter> parts) -> new Filter.Or(parts.stream().map(former).toList());
      case Filter.Not(Filter part) -> new Filter.Not(former.apply(part));
      case Filter.Regex regex when regex.pattern().startsWith(WORD_WITH_STAR) -> {
        String pattern = WordMatcher.of(rules != TextRules.V1).pattern(regex);
        yield new Filter.Regex(regex.field(), pattern.replace(ESCAPED_LETTER, NO_LETTER));
      }
      default -> current;
    };
  }

  /** The words of a pair, and its pattern. */
  private static boolean isPair(List<Filter> parts) {
    return parts.size() == 2
        && parts.getLast() instanceof Filter.Regex regex
        && regex.pattern().contains(PAIR);
  }

  /** The words of a text with escapes, or those of its second reading and the text in any case. */
  private static boolean hasEscapes(List<Filter> parts) {
    return parts.size() == 2
        && parts.getLast() instanceof Filter.And(List<Filter> second)
        && second.size() == 2
        && second.getLast() instanceof Filter.Substring substring
        && substring.ignoreCase();
  }
}
