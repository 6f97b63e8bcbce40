package io.heliograph.regex;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.heliograph.testkit.Seeds;
import org.junit.jupiter.api.Test;

/** Random expressions are rejected, and match random strings, exactly as in RE2/J. */
class RegexRandomizedTest {

  private static final int EXPRESSIONS = 1_000;
  private static final int TEXTS = 12;

  private final RandomExpressions random =
      new RandomExpressions(Seeds.random("RegexRandomizedTest"));

  @Test
  void expressions_match_as_with_re2j() {
    int compiled = 0;
    for (int round = 0; round < EXPRESSIONS; round++) {
      String pattern = random.expression();
      Pattern expected;
      try {
        expected = Pattern.compile(pattern);
      } catch (PatternSyntaxException | StringIndexOutOfBoundsException e) {
        assertThatThrownBy(() -> Regex.compile(pattern))
            .as(pattern)
            .isInstanceOf(IllegalArgumentException.class)
            .hasMessageStartingWith("regular expression");
        continue;
      }
      compiled++;
      // RE2/J factors out common prefixes of alternatives, even if only one of them ignores case.
      if (!pattern.contains("(?i") || !pattern.contains("|")) {
        check(pattern, expected);
      }
    }
    assertThat(compiled).isGreaterThan(EXPRESSIONS / 2);
  }

  private void check(String pattern, Pattern expected) {
    Regex whole = Regex.compile(pattern);
    Regex anywhere = Regex.compile("(?s:.*)(?:" + pattern + ")(?s:.*)");
    RegexMatcher wholeMatcher = whole.matcher();
    RegexMatcher anywhereMatcher = anywhere.matcher();
    for (int i = 0; i < TEXTS; i++) {
      byte[] text = text(i);
      String read = new String(text, UTF_8);
      if (!RandomExpressions.isCommon(read)) {
        continue;
      }
      assertThat(RegexTexts.matches(whole, wholeMatcher, text))
          .as("%s matches %s", pattern, read)
          .isEqualTo(expected.matches(read));
      assertThat(RegexTexts.matches(anywhere, anywhereMatcher, text))
          .as("%s is in %s", pattern, read)
          .isEqualTo(expected.matcher(read).find());
    }
  }

  /** Any text, one that is not all UTF-8, or one that is ASCII, of which parts can be skipped. */
  private byte[] text(int i) {
    return switch (i % 3) {
      case 0 -> random.corruptText();
      case 1 -> random.text().replaceAll("[^\\x00-\\x7f]", "").getBytes(UTF_8);
      default -> random.text().getBytes(UTF_8);
    };
  }
}
