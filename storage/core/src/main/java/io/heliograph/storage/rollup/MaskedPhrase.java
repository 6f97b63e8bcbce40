package io.heliograph.storage.rollup;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A searched text with values, such as numbers, that a pattern shows as wildcards. Immutable.
 *
 * @param words those that are long enough to identify the text
 */
record MaskedPhrase(Pattern shape, List<String> words) {

  /** Log patterns write it in angle brackets, and error patterns without. */
  static final String WILDCARD = "*";

  private static final CharMatcher VALUE = CharMatcher.anyOf("0123456789@/");
  private static final Splitter TOKENS = Splitter.on(CharMatcher.whitespace()).omitEmptyStrings();
  private static final Splitter WORDS = Splitter.onPattern("[^\\p{L}\\d]").omitEmptyStrings();

  /** Whether a pattern may show a part of a text as a wildcard. */
  static boolean hasValue(String text) {
    return VALUE.matchesAnyOf(text);
  }

  static MaskedPhrase of(String text, int wordLengthMin) {
    // One wildcard can stand for several values, and a value can be left as it is.
    String values = "\\S*[*\\d@/]\\S*";
    List<String> parts = new ArrayList<>();
    for (String token : TOKENS.split(text)) {
      if (!hasValue(token)) {
        WORDS.splitToStream(token).map(Pattern::quote).forEach(parts::add);
      } else if (parts.isEmpty() || !parts.getLast().contains(values)) {
        parts.add("%1$s(?:\\s+%1$s)*".formatted("(?>" + values + ")"));
      }
    }
    return new MaskedPhrase(
        Pattern.compile(String.join("[^\\p{L}\\d]+?", parts), Pattern.CASE_INSENSITIVE),
        Splitter.onPattern("\\P{L}")
            .splitToStream(Ascii.toLowerCase(text))
            .filter(word -> word.length() >= wordLengthMin)
            .toList());
  }

  /** Whether a pattern shows a long word of the text, and wildcards for its values. */
  boolean isIn(String pattern) {
    return hasWord(pattern)
        && shape
            .matcher(pattern)
            .results()
            .map(MatchResult::group)
            .anyMatch(part -> part.contains(WILDCARD) && hasWord(part));
  }

  private boolean hasWord(String text) {
    return words.stream().anyMatch(Ascii.toLowerCase(text)::contains);
  }
}
