package io.heliograph.promql.syntax;

import com.google.common.escape.Escaper;
import com.google.common.escape.Escapers;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Recognizes regular expressions that are only a list of literals, such as {@code
 * host-1|host-2|10\.0\.0\.3}. Dashboards generate them from the selected values, and they can be
 * very long.
 */
final class LiteralAlternation {

  private static final String SPECIAL = ".+*?()[]{}^$";

  private static final Escaper ESCAPER = escaper();

  private LiteralAlternation() {}

  private static Escaper escaper() {
    Escapers.Builder builder = Escapers.builder();
    (SPECIAL + "|\\").chars().forEach(c -> builder.addEscape((char) c, "\\" + (char) c));
    return builder.build();
  }

  /** The inverse of {@link #of}. Without any strings, the pattern matches the empty one. */
  static String pattern(Collection<String> texts) {
    return texts.stream().map(ESCAPER::escape).collect(Collectors.joining("|"));
  }

  /** The strings that a pattern matches, if it is such a list. */
  static Optional<Set<String>> of(String pattern) {
    Set<String> texts = new HashSet<>();
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < pattern.length(); i++) {
      char letter = pattern.charAt(i);
      if (letter == '|') {
        texts.add(text.toString());
        text.setLength(0);
      } else if (letter == '\\') {
        i++;
        if (i == pattern.length() || Character.isLetterOrDigit(pattern.charAt(i))) {
          return Optional.empty();
        }
        text.append(pattern.charAt(i));
      } else if (SPECIAL.indexOf(letter) >= 0) {
        return Optional.empty();
      } else {
        text.append(letter);
      }
    }
    texts.add(text.toString());
    return Optional.of(texts);
  }
}
