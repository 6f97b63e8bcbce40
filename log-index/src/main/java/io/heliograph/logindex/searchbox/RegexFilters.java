package io.heliograph.logindex.searchbox;

import io.heliograph.base.text.Escapes;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.PageFilter;
import java.text.Normalizer;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds filters from regular expressions, and checks that filters compile. */
final class RegexFilters {

  /** Letters, digits, marks and the underscore, for use in a character class. */
  private static final String WORD = "\\pL\\pN\\pM_";

  /** An ANSI colour code, which is not part of the following word. */
  private static final String COLOUR = "\\x1b\\[[0-9;]*m";

  private RegexFilters() {}

  /** Matches if the pattern occurs anywhere in a string of the field. */
  static Filter anywhere(Field field, String pattern, TextRange span) throws SearchBoxException {
    // Validate the pattern alone first, because wrapping could hide unbalanced parentheses.
    whole(field, pattern, span);
    return whole(field, "(?s:.*)(?:" + pattern + ")(?s:.*)", span);
  }

  /** Matches if a string of the field contains the word. Each star matches letters and digits. */
  static Filter word(Field field, String glob, TextRange span) throws SearchBoxException {
    StringBuilder word = new StringBuilder();
    for (String piece : glob.split("(?<=\\*)|(?=\\*)")) {
      word.append(piece.equals("*") ? "[" + WORD + "]*" : anySpelling(piece));
    }
    return betweenSeparators(field, word.toString(), WORD, span);
  }

  /** Matches two words with an equals sign or a colon between them. */
  static Filter pair(Field field, String key, String value, TextRange span)
      throws SearchBoxException {
    String gap = "(?:\\W|" + COLOUR + ")*";
    return betweenSeparators(
        field, quote(key) + gap + "(?:[=:]|u003d|%3d)" + gap + quote(value), "\\w", span);
  }

  private static Filter betweenSeparators(
      Field field, String pattern, String wordClass, TextRange span) throws SearchBoxException {
    String before = "(?:(?s:.*)(?:[^" + wordClass + "]|" + COLOUR + "|" + Escapes.REGEX + "))?";
    return whole(field, before + "(?i:" + pattern + ")(?:[^" + wordClass + "](?s:.*))?", span);
  }

  /**
   * A regular expression sees the text as it was sent, with precomposed, combining or escaped
   * accents.
   */
  private static String anySpelling(String text) {
    List<String> spellings =
        Stream.of(
                text,
                Normalizer.normalize(text, Normalizer.Form.NFC),
                Normalizer.normalize(text, Normalizer.Form.NFD))
            .flatMap(form -> Stream.of(quote(form), escaped(form)))
            .distinct()
            .toList();
    return spellings.size() == 1 ? spellings.getFirst() : "(?:" + String.join("|", spellings) + ")";
  }

  /**
   * A pattern for a text whose characters beyond ASCII are Unicode escapes, in either case. Their
   * last backslash is part of a literal, which selects the pages with escapes.
   */
  private static String escaped(String text) {
    return text.chars()
        .mapToObj(unit ->
            unit < 0x80
                ? quote(Character.toString(unit))
                : "\\\\*\\\\u(?:%04x|%04x)"
                    .formatted(Character.toLowerCase(unit), Character.toUpperCase(unit)))
        .collect(Collectors.joining());
  }

  /** Matches if the pattern matches a whole string of the field. */
  static Filter whole(Field field, String pattern, TextRange span) throws SearchBoxException {
    return checked(new Filter.Regex(field, pattern), span, "a regular expression in RE2 syntax");
  }

  /** A pattern that matches {@code text} only. */
  static String quote(String text) {
    StringBuilder pattern = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < 0x80 && !Character.isLetterOrDigit(c)) {
        pattern.append('\\');
      }
      pattern.append(c);
    }
    return pattern.toString();
  }

  /**
   * Compiles and returns the filter, so that errors are reported with their query location.
   *
   * @throws SearchBoxException if the filter has a malformed expression or too many words
   */
  static Filter checked(Filter filter, TextRange span, String expected) throws SearchBoxException {
    try {
      PageFilter.compile(filter);
    } catch (IllegalArgumentException e) {
      throw new SearchBoxException(span, String.valueOf(e.getMessage()), expected);
    }
    return filter;
  }
}
