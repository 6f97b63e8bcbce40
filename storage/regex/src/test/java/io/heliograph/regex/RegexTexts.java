package io.heliograph.storage.regex;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.storage.page.Bytes;
import java.util.Arrays;

/** What must hold of an expression and a text, whatever they are. */
final class RegexTexts {

  private static final int TEXTS_MAX = 100;

  private RegexTexts() {}

  /** Fails if the text lacks what matching ones have, or a matcher that knows it says otherwise. */
  static boolean matches(Regex regex, RegexMatcher matcher, byte[] text) {
    boolean matches = matcher.matches(text, 0, text.length);
    assertThat(matcher.matches(text, 0, text.length)).as(() -> shown(text)).isEqualTo(matches);
    boolean hasRequired = isIn(text, regex.requirement());
    if (matches || regex.isContainment()) {
      assertThat(hasRequired)
          .as(() -> shown(text) + " has " + regex.requirement())
          .isEqualTo(matches);
    }
    checkTexts(regex, Bytes.copyOf(text), matches);
    return matches;
  }

  /** What the expression says of the texts that match must hold of this one. */
  private static void checkTexts(Regex regex, Bytes text, boolean matches) {
    int prefixLength = regex.prefix().length();
    assertThat(
            !matches
                || (text.length() >= prefixLength
                    && regex.prefix().contentEquals(text.toArray(), 0, prefixLength)))
        .as(() -> text + " begins with " + regex.prefix())
        .isTrue();
    regex
        .texts(TEXTS_MAX)
        .ifPresent(texts ->
            assertThat(texts.contains(text)).as(() -> text + " in " + texts).isEqualTo(matches));
  }

  private static String shown(byte[] text) {
    return new String(text, UTF_8) + " " + Arrays.toString(text);
  }

  private static boolean isIn(byte[] text, Requirement requirement) {
    return switch (requirement) {
      case Requirement.Text wanted ->
          ByteSearch.of(wanted.utf8(), wanted.ignoreCase()).find(text, 0, text.length) >= 0;
      case Requirement.All all -> all.parts().stream().allMatch(part -> isIn(text, part));
      case Requirement.Any any -> any.parts().stream().anyMatch(part -> isIn(text, part));
    };
  }
}
