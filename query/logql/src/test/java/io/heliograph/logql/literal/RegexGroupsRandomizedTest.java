package io.heliograph.logql.literal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.heliograph.logql.pipeline.MemoryLogs;
import io.heliograph.testkit.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The groups that {@link RegexGroups} finds are those that RE2/J finds. */
class RegexGroupsRandomizedTest {

  private final SplittableRandom random = Seeds.random("RegexGroupsRandomizedTest");
  private int groups;

  @Test
  void groups_ofRandomExpressions_equalRe2() {
    int inSubset = 0;
    for (int round = 0; round < 1_500; round++) {
      groups = 0;
      String expression = pick("", "", "", "(?i)", "(?s)", "(?m)") + choice(2);
      inSubset += compare(expression) ? 1 : 0;
    }
    assertThat(inSubset).isGreaterThan(500);
  }

  /** Most of these are malformed; the others reach unusual corners of the syntax. */
  @Test
  void groups_ofRandomSyntax_equalRe2() {
    for (int round = 0; round < 5_000; round++) {
      StringBuilder expression = new StringBuilder("(?P<g>");
      for (int i = random.nextInt(1, 8); i > 0; i--) {
        expression.append(
            pick(
                "[",
                "[",
                "]",
                "]",
                "^",
                "\\",
                "-",
                "a",
                "b",
                "{",
                "}",
                "1",
                ",",
                "?",
                "*",
                "|",
                "[:digit:]",
                "(",
                ")",
                ":",
                "."));
      }
      compare(expression + ")");
    }
  }

  @Test
  void backtracking_thatWouldBeExponential_givesUp() {
    String expression = "(?P<g>(?:a*a*){8})b";
    byte[] text = "a".repeat(2_000).getBytes(UTF_8);
    var parsed = RegexSubset.parse(expression, List.of("g")).orElseThrow();
    assertThat(new Backtracker(parsed, new int[2]).find(text, 0, text.length))
        .isEqualTo(Backtracker.Result.UNKNOWN);
  }

  /** Returns whether the expression is valid and in the backtracker's subset. */
  private boolean compare(String expression) {
    Pattern reference;
    try {
      reference = Pattern.compile(expression);
    } catch (PatternSyntaxException e) {
      return false;
    }
    RegexGroups regex = new RegexGroups(expression, MemoryLogs.execution().budget());
    for (int i = 0; i < 12; i++) {
      // RE2/J lets ^ match after some characters outside ASCII.
      String text = text(expression.replace("[^", "").contains("^") || random.nextInt(4) > 0);
      byte[] padded = ("a" + text + "b").getBytes(UTF_8);
      Matcher match = reference.matcher(text.getBytes(UTF_8));
      boolean isFound = match.find();
      assertThat(regex.find(padded, 1, padded.length - 1))
          .as("%s in %s", expression, text)
          .isEqualTo(isFound);
      boolean hasGroups = isFound && hasReliableGroups(match);
      for (int group = 0; hasGroups && group < regex.names().size(); group++) {
        String name = regex.names().get(group);
        assertThat(
                List.of(Math.max(-1, regex.start(group) - 1), Math.max(-1, regex.end(group) - 1)))
            .as("%s of %s in %s", name, expression, text)
            .containsExactly(match.start(name), match.end(name));
      }
    }
    return RegexSubset.parse(expression, regex.names()).isPresent();
  }

  /** RE2/J finds groups in a second run on a shortened text, whose end can satisfy $ or \b. */
  private static boolean hasReliableGroups(Matcher match) {
    int end = match.end();
    var _ = match.start(match.groupCount());
    return match.end() == end;
  }

  private String text(boolean isAscii) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(10); i > 0; i--) {
      text.append(
          pick("a", "a", "b", "B", "1", "2", " ", ".", "]", "-", "\n", isAscii ? "=" : "é"));
    }
    return text.toString();
  }

  private String choice(int depth) {
    StringBuilder expression = new StringBuilder();
    for (int i = random.nextInt(4); i >= 0; i--) {
      expression.append(item(depth));
    }
    return random.nextInt(4) == 0 ? expression + "|" + choice(depth) : expression.toString();
  }

  private String item(int depth) {
    if (random.nextInt(10) == 0) {
      return pick("^", "$", "\\b");
    }
    if (depth > 0 && random.nextInt(3) == 0) {
      return pick("(?P<g" + groups++ + ">", "(?P<g" + groups++ + ">", "(?:", "(")
          + choice(depth - 1)
          + ")"
          + pick("", "", "", "", "?", "??", "{2}", "{0,2}", "{1,2}?", "*");
    }
    return pick(
            "a",
            "a",
            "b",
            "1",
            " ",
            "\\.",
            ".",
            "\\d",
            "\\w",
            "\\S",
            "[ab]",
            "[^a ]",
            "[]1-2]",
            "[[:alpha:]]")
        + pick("", "", "", "*", "+", "?", "*?", "+?", "{2}", "{1,}", "{0,2}?");
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
