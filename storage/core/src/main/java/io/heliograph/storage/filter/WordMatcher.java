package io.heliograph.storage.filter;

import io.heliograph.base.text.Escapes;

/**
 * Compiles the conditions of a filter that search for words. Immutable.
 *
 * <p>A search also finds a word after an {@linkplain Escapes escape}: timeout in {@code
 * failed\nTimeout}, but so also smith in {@code CORP\tsmith}. A deletion must not guess, and by
 * default finds words only as written.
 */
public interface WordMatcher {

  /** The matcher of queries. */
  WordMatcher SEARCH = of(true);

  /** Returns the matcher that finds the words after escapes, or the one that does not. */
  static WordMatcher of(boolean includesEscaped) {
    return new TextPredicates.Words(includesEscaped);
  }

  /**
   * Matches the words of {@code text} consecutively; the last one may be a prefix.
   *
   * @throws IllegalArgumentException if the text has no word, or too many
   */
  ValuePredicate phrase(String text, boolean lastIsPrefix);

  /** False if it finds fewer words than a search, because it ignores those after escapes. */
  boolean includesEscaped();

  /**
   * The matcher inside an odd number of negations. It includes the words after escapes, so that a
   * deletion of {@code -timeout} spares {@code failed\nTimeout}, and never exceeds the search.
   */
  WordMatcher negated();

  /**
   * The pattern to match for a regular expression. That of a word with a star, such as {@code
   * sm*h}, lists the escapes among the separators before the word.
   */
  default String pattern(Filter.Regex regex) {
    return includesEscaped() ? regex.pattern() : regex.pattern().replace("|" + Escapes.REGEX, "");
  }
}
