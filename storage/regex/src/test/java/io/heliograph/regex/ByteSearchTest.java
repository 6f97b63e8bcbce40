package io.heliograph.regex;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ByteSearchTest {

  private static final String LETTERS = "abABkK@`[{ \u00e9\u00c9\u0000";

  private final SplittableRandom random = Seeds.random("ByteSearchTest");

  private String letters(int length) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < length; i++) {
      text.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
    }
    return text.toString();
  }

  private static String fold(String text, boolean ignoreCase) {
    return ignoreCase
        ? text.replace("É", "\u0001").toLowerCase(Locale.ROOT).replace("\u0001", "É")
        : text;
  }

  @Test
  void first_match_is_found_as_by_plain_search() {
    for (int round = 0; round < 50_000; round++) {
      String text = letters(random.nextInt(60));
      String wanted = letters(random.nextInt(1, 5));
      boolean ignoreCase = random.nextBoolean();
      int from = random.nextInt(text.length() + 1);
      int to = random.nextInt(from, text.length() + 1);
      int expected =
          fold(text.substring(0, to), ignoreCase).indexOf(fold(wanted, ignoreCase), from);
      ByteSearch search = ByteSearch.of(wanted.getBytes(ISO_8859_1), ignoreCase);
      assertThat(search.find(text.getBytes(ISO_8859_1), from, to))
          .as("'%s' in '%s' from %s to %s, %s", wanted, text, from, to, ignoreCase)
          .isEqualTo(expected);
    }
  }
}
