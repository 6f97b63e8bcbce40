package io.heliograph.logql.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.logql.syntax.Expr;
import io.heliograph.logql.syntax.LogqlPrettyPrinter;
import io.heliograph.logql.syntax.Parser;
import io.heliograph.logql.syntax.Printer;
import io.heliograph.syntax.SyntaxException;
import io.heliograph.testkit.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The parser either parses the input and can print it again, or reports the error position. */
class ParserFuzzTest {

  private static final int ROUNDS = 10_000;

  private static final String[] PIECES = {
    "{",
    "}",
    "(",
    ")",
    "[",
    "]",
    "|",
    "|=",
    "!~",
    "|>",
    "=",
    ",",
    "\"",
    "`",
    "5m",
    "1e",
    "5KB",
    "-",
    "--strict",
    "by",
    "or",
    "json",
    "unwrap",
    "label_format",
    "ip(",
    "sum(",
    "rate(",
    "{{",
    "}}",
    "#",
    "\n",
    "\\",
    "é",
    "\u0000",
    "offset",
    "bool",
    "on(a)",
    "vector(1)",
    "a=\"b\""
  };

  private final SplittableRandom random = Seeds.random("ParserFuzzTest");

  private String query() {
    RandomQueries queries = new RandomQueries(random);
    return random.nextBoolean() ? queries.lines(true) : queries.numbers(3);
  }

  @Test
  void query_generatedFromGrammar_roundTrips() {
    for (int round = 0; round < ROUNDS / 4; round++) {
      String text = query();
      requireSame(text, Parser.parse(text));
    }
  }

  private static void requireSame(String text, Expr query) {
    String written = Printer.print(query);
    assertThat(Printer.print(Parser.parse(written))).as(text).isEqualTo(written);
    assertThat(Printer.print(Parser.parse(LogqlPrettyPrinter.print(query))))
        .as(text)
        .isEqualTo(written);
  }

  @Test
  void corruptQuery_isParsedOrRejectedWithItsPosition() {
    for (int round = 0; round < ROUNDS; round++) {
      String text = query();
      for (int change = random.nextInt(1, 4); change > 0; change--) {
        int from = random.nextInt(text.length() + 1);
        int to = Math.min(text.length(), from + random.nextInt(4));
        String piece = random.nextInt(3) == 0 ? "" : PIECES[random.nextInt(PIECES.length)];
        text = text.substring(0, from) + piece + text.substring(to);
      }
      requireReadOrRejected(text);
    }
  }

  private static void requireReadOrRejected(String text) {
    try {
      requireSame(text, Parser.parse(text));
    } catch (SyntaxException e) {
      String[] lines = text.split("\n", -1);
      assertThat(e.line()).as(text).isBetween(1, lines.length);
      assertThat(e.column()).as(text).isBetween(1, lines[e.line() - 1].length() + 1);
      assertThat(e).as(text).hasMessageContaining("line " + e.line() + ", col " + e.column());
    }
  }
}
