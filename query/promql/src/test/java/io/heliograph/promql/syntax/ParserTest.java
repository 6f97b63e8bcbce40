package io.heliograph.promql.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.syntax.SyntaxException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ParserTest {

  /** The operators of an expression with parentheses around each. */
  private static String bound(Expr expression) {
    return switch (expression) {
      case Expr.Binary binary ->
          "(" + bound(binary.left()) + binary.operator().text() + bound(binary.right()) + ")";
      case Expr.Signed signed ->
          "(" + (signed.isNegative() ? "-" : "+") + bound(signed.expression()) + ")";
      default -> Printer.print(expression);
    };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      value = {
        "a + b * c ^ d ^ e ~ (a+(b*(c^(d^e))))",
        "a - b - c ~ ((a-b)-c)",
        "-a ^ b * c ~ ((-(a^b))*c)",
        "a ^ -b * c ~ ((a^(-b))*c)",
        "a or b and c unless d ~ (aor((bandc)unlessd))",
        "a == b + c ~ (a==(b+c))",
        "a atan2 b % c ~ ((aatan2b)%c)",
        "a offset 5m + 2 ~ (a offset 5m+2)",
        "a offset -2 ^ 2 ~ (a offset -2s^2)",
      })
  void operators_bindAsInPrometheus(String query, String expected) {
    assertThat(bound(Parser.parse(query))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '\u0001',
      value = {
        "sum(x)by(a,b) → sum by (a, b) (x)",
        "sum by (\"a.b\") (x) → sum by (\"a.b\") (x)",
        "SUM without() (x) → sum without () (x)",
        "topk(3, x{b='1',a=~\"2\"}) → topk(3, x{a=~\"2\",b=\"1\"})",
        "{'http.requests', code!=\"200\"} → {__name__=\"http.requests\",code!=\"200\"}",
        "rate(x[90m]) → rate(x[1h30m])",
        "holt_winters(x[5m], 0.5, 0.1) → double_exponential_smoothing(x[5m], 0.5, 0.1)",
        "x[1800] @ 1.5 offset -1h → x[30m] @ 1.500 offset -1h",
        "x[5m:] @ end() → x[5m:] @ end()",
        "x[step()*2:min_of(1m, range())] → x[step() * 2:min_of(1m, range())]",
        "rate(x[5m] smoothed) → rate(x[5m] smoothed)",
        "a * on (k) group_left (v) fill_right (0) b → a * on (k) group_left (v) fill_right (0) b",
        "a > bool 0x1F → a > bool 31",
        "sum + by + offset + fill → sum + by + offset + fill",
        "1e3 + .5 + 1d + iNF + 010 → 1000 + 0.5 + 1d + +Inf + 8",
        "`a\\n` → \"a\\\\n\"",
        "\"\\x41\\u00e9\\\"\" → \"Aé\\\"\"",
        "# a comment → ",
      })
  void expressions_havePrintedForm(String query, String expected) {
    if (expected == null) {
      assertThatThrownBy(() -> Parser.parse(query)).hasMessage("1:1: parse error: no expression");
    } else {
      assertThat(Printer.print(Parser.parse(query))).isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '\u0001',
      value = {
        "a + → 1:4 → unexpected end in expression (expected: an operand)",
        "a b → 1:3 → unexpected 'b' in expression (expected: an operator or the end)",
        "foo(a) → 1:1 → unknown function 'foo'",
        "rate(a) → 1:6 → argument of rate: instant vector (expected: range vector)",
        "round(a, 1, 2) → 1:1 → wrong number of arguments for round: 3 (expected: 1 to 2)",
        "sum(a, b) → 1:1 → wrong number of arguments for sum: 2 (expected: 1)",
        "topk('x', b) → 1:6 → parameter of topk: string (expected: scalar)",
        "1 == 1 → 1:3 → comparisons between scalars must use the bool modifier",
        "a + bool b → 1:3 → bool modifier can only be used on comparison operators",
        "a and 1 → 1:3 → and is allowed only between instant vectors",
        "{a=~'.*'} → 1:1 → vector selector must contain at least one non-empty matcher",
        "a{__name__='b'} → 1:1 → metric name must not be set twice",
        "a[5m] offset 1m offset 1m → 1:1 → offset may not be set multiple times",
        "a offset 1m [5m] → 1:1 → the range must come before @ or offset",
        "a[0s] → 1:3 → invalid duration: 0.0 s (expected: > 0)",
        "a[5m1h] → 1:3 → invalid duration '5m1h' (for example 1h30m)",
        "(a → 1:3 → unexpected end in parentheses (expected: ')')",
        "a{b=c} → 1:5 → unexpected 'c' in selector (expected: a string)",
        "sum(a,) → 1:7 → unexpected ')' in aggregation (expected: an argument after the comma)",
        "a ? b → 1:3 → unexpected '?'",
        "(1)[5m] → 1:1 → ranges are allowed only for vector selectors",
      })
  void error_hasItsCauseAndPosition(String query, String place, String problem) {
    assertThatThrownBy(() -> Parser.parse(query))
        .isInstanceOf(SyntaxException.class)
        .hasMessage(place + ": parse error: " + problem);
  }

  @Test
  void position_countsLines() {
    assertThatThrownBy(() -> Parser.parse("a\n + foo(b)"))
        .hasMessageStartingWith("2:4: parse error: unknown function");
  }

  @ParameterizedTest
  @ValueSource(strings = {"(", "-", "a + -", "sum(", "a ^ ", "a + "})
  @Tag("slow")
  void size_isBounded(String opening) {
    assertThatThrownBy(() -> Parser.parse(opening.repeat(100_000) + "a"))
        .isInstanceOf(SyntaxException.class)
        .hasMessageContaining("more than ");
  }
}
