package io.heliograph.analysis.errors.fingerprint;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares the words of a message with those that release 77075f8 found. */
final class FormerGroupingRandomizedTest {

  private static final Pattern VALUE =
      Pattern.compile(
          "\"[^\"]*+\"|(?<!\\p{L})'[^']*+'|`[^`]*+`|\\[[^\\[\\]]*+]|\\{[^{}]*+}|=\\S*+");
  private static final Pattern TOKEN = Pattern.compile("[^\\s,;()]++");
  private static final Pattern VARIABLE =
      Pattern.compile("(?s:.*)[0-9@/\\\\]|[A-Z]{1,5}\\W*$|[a-fA-F-]{8,}\\W*$|\\P{L}*$");

  private static final String CHARACTERS = "\"'`[]{}=,;()  \t\n\013\f\r\u00a0é7/.";
  private static final List<String> WORDS = List.of("order", "not found", "EUR", "can't", "𐐀");

  @Test
  void constantWords_areThoseOfTheRelease() {
    SplittableRandom random = Seeds.random("FormerGroupingRandomizedTest");
    for (int round = 0; round < 2_000; round++) {
      StringBuilder message = new StringBuilder();
      for (int parts = random.nextInt(30); parts > 0; parts--) {
        if (random.nextInt(3) == 0) {
          message.append(WORDS.get(random.nextInt(WORDS.size())));
        } else {
          message.append(CHARACTERS.charAt(random.nextInt(CHARACTERS.length())));
        }
      }

      assertThat(FormerGrouping.constantWords(message.toString()))
          .as("%s", message)
          .isEqualTo(releasedWords(message.toString()));
    }
  }

  private static String releasedWords(String message) {
    return TOKEN
        .matcher(VALUE.matcher(message).replaceAll(" "))
        .results()
        .map(MatchResult::group)
        .filter(token -> !VARIABLE.matcher(token).lookingAt())
        .limit(12)
        .collect(Collectors.joining(" "));
  }
}
