package io.heliograph.regex;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.SplittableRandom;

/** Random expressions of every construct, and strings that they are likely to match. */
final class RandomExpressions {

  /** Few letters, so that matches are likely; some have more than two cases or several bytes. */
  private static final List<String> LETTERS =
      List.of(
          "a", "a", "b", "k", "K", "\u212a", "s", "\u017f", "1", "2", "_", " ", "-", "\n", "é", "É",
          "σ", "ς", "Σ", "本", "語", "😀", "\ufffd", "\u0000");

  private static final List<String> CLASSES =
      List.of(
          ".",
          ".",
          "\\d",
          "\\D",
          "\\s",
          "\\S",
          "\\w",
          "\\W",
          "\\pL",
          "\\PL",
          "\\p{Lu}",
          "\\p{^Lu}",
          "\\p{Greek}",
          "\\P{Han}",
          "\\p{N}",
          "\\p{Any}",
          "[ab]",
          "[^ab]",
          "[a-k]",
          "[^\\n]",
          "[]a]",
          "[^]a]",
          "[a-]",
          "[-a]",
          "[\\w-]",
          "[^\\Wa]",
          "[[:alpha:]1]",
          "[^[:^digit:]]",
          "[[:word:]é]",
          "[à-ï]",
          "[\\x{1f600}-\\x{1f64f}]",
          "[\\p{Greek}k]",
          "[^\\pL\\d]",
          "[[:space:]]",
          "[\\Qa]",
          "[^\\x00-\\x{10FFFF}]",
          "[[:]",
          "[\\]\\-]");

  private static final List<String> ESCAPES =
      List.of("\\x61", "\\x{e9}", "\\141", "\\n", "\\-", "\\_", "\\x{672C}", "\\Qa b\\E", "\\0");

  private static final List<String> PLACES = List.of("^", "$", "\\A", "\\z", "\\b", "\\B");

  private static final List<String> REPETITIONS =
      List.of(
          "*", "+", "?", "*?", "+?", "??", "{2}", "{0}", "{0,2}", "{1,}", "{2,}?", "{1,3}", "{,2}",
          "{a}", "{");

  private static final List<String> GROUPS =
      List.of(
          "(",
          "(?:",
          "(?i:",
          "(?s:",
          "(?m:",
          "(?U:",
          "(?i-s:",
          "(?-i:",
          "(?sm-i:",
          "(?i)(",
          "(?m)(",
          "(?s)(?:",
          "(?P<name>",
          "(?<other>");

  private final SplittableRandom random;

  RandomExpressions(SplittableRandom random) {
    this.random = random;
  }

  /** An expression; some are malformed. */
  String expression() {
    return expression(0);
  }

  private String expression(int depth) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(depth == 0 ? 1 : 0, 6 - depth); i > 0; i--) {
      text.append(atom(depth));
      if (random.nextInt(4) == 0) {
        text.append(one(REPETITIONS));
      }
      if (random.nextInt(10) == 0) {
        text.append('|');
      }
    }
    return text.toString();
  }

  private String atom(int depth) {
    return switch (random.nextInt(depth < 3 ? 13 : 9)) {
      case 0, 1, 2, 3, 4 -> one(LETTERS);
      case 5, 6 -> one(CLASSES);
      case 7 -> one(ESCAPES);
      case 8 -> one(PLACES);
      default -> one(GROUPS) + expression(depth + 1) + ")";
    };
  }

  private <T> T one(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  String text() {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(9); i > 0; i--) {
      text.append(one(LETTERS));
    }
    return text.toString();
  }

  /**
   * Whether RE2/J, whose Unicode version is older than the JDK's, knows all letters of a corrupt
   * string.
   */
  static boolean isCommon(String text) {
    return text.codePoints()
        .allMatch(letter ->
            letter < 0x250 || letter == 0xfffd || LETTERS.contains(Character.toString(letter)));
  }

  /** A text of which some bytes are missing, doubled or changed. */
  byte[] corruptText() {
    ByteArrayOutputStream corrupt = new ByteArrayOutputStream();
    for (byte value : text().getBytes(UTF_8)) {
      switch (random.nextInt(12)) {
        case 0 -> {}
        case 1 -> corrupt.writeBytes(new byte[] {value, value});
        case 2 -> corrupt.write(random.nextInt(256));
        default -> corrupt.write(value);
      }
    }
    return corrupt.toByteArray();
  }
}
