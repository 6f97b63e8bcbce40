package io.heliograph.regex;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;

/** Invariants for any expression and input string. */
final class RegexTexts {

  private static final int TEXTS_MAX = 100;

  private RegexTexts() {}

  /**
   * Fails if a matching text lacks a required literal, or a matcher that relies on it disagrees.
   */
  static boolean matches(Regex regex, RegexMatcher matcher, byte[] text) {
    boolean matches = matcher.matches(text, 0, text.length);
    assertThat(matcher.matches(text, 0, text.length)).as(() -> shown(text)).isEqualTo(matches);
    boolean hasRequired = isIn(text, regex.requirement());
    if (matches || regex.isContainment()) {
      assertThat(hasRequired)
          .as(() -> shown(text) + " has " + regex.requirement())
          .isEqualTo(matches);
    }
    checkTexts(regex, text, matches);
    return matches;
  }

  /** The expression's requirements for matching strings must hold for this one. */
  private static void checkTexts(Regex regex, byte[] text, boolean matches) {
    byte[] prefix = regex.prefix().getBytes(UTF_8);
    assertThat(
            !matches
                || Arrays.equals(Arrays.copyOf(text, Math.min(text.length, prefix.length)), prefix))
        .as(() -> shown(text) + " begins with " + regex.prefix())
        .isTrue();
    regex
        .texts(TEXTS_MAX)
        .ifPresent(texts ->
            assertThat(texts.stream().anyMatch(one -> Arrays.equals(one.getBytes(UTF_8), text)))
                .as(() -> shown(text) + " in " + texts)
                .isEqualTo(matches));
  }

  private static String shown(byte[] text) {
    return new String(text, UTF_8) + " " + Arrays.toString(text);
  }

  private static boolean isIn(byte[] text, Requirement requirement) {
    return switch (requirement) {
      case Requirement.Text wanted -> wanted.search().find(text, 0, text.length) >= 0;
      case Requirement.All all -> all.parts().stream().allMatch(part -> isIn(text, part));
      case Requirement.Any any -> any.parts().stream().anyMatch(part -> isIn(text, part));
    };
  }
}
