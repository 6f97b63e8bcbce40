package io.heliograph.traceql.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.syntax.SyntaxException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ParserTest {

  private static FieldExpr condition(String text) {
    Query.Spans query = (Query.Spans) Parser.parse("{ " + text + " }");
    return ((SpansetExpr.Filter) query.expression()).condition();
  }

  /** An expression with parentheses around each operator. */
  private static String bound(FieldExpr expression) {
    return switch (expression) {
      case FieldExpr.Binary binary ->
          "(" + bound(binary.left()) + binary.operator().text() + bound(binary.right()) + ")";
      case FieldExpr.Not not -> "(!" + bound(not.condition()) + ")";
      case FieldExpr.Bucket bucket -> "bucket(" + bound(bucket.number()) + ")";
      case FieldExpr.Negative negative -> "(-" + bound(negative.number()) + ")";
      default -> Printer.print(expression);
    };
  }

  private static String bound(Expr expression) {
    return switch (expression) {
      case SpansetExpr.Logical logical ->
          "("
              + bound(logical.left())
              + (logical.isAnd() ? "&&" : "||")
              + bound(logical.right())
              + ")";
      case SpansetExpr.Structural structural ->
          "("
              + bound(structural.left())
              + structural.form().sign()
              + structural.relation().text()
              + bound(structural.right())
              + ")";
      default -> Printer.print(expression).replace(" ", "");
    };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      value = {
        ".a || .b && .c → ((.a||.b)&&.c)",
        ".a && .b = 1 + .c * .d ^ .e ^ 2 → (.a&&(.b=(1+(.c*(.d^(.e^2))))))",
        ".a - .b - .c = 0 → (((.a-.b)-.c)=0)",
        "!.a = true → ((!.a)=true)",
        "!.a && .b → ((!.a)&&.b)",
        "-.a * .b + .c > 0 → (((-(.a*.b))+.c)>0)",
        "-.a ^ 2 < 0 → ((-(.a^2))<0)",
        "duration > 10 * 1024 - 1 → (duration>10239)",
      })
  void operators_ofFields_bindAsInTempo(String text, String expected) {
    assertThat(bound(condition(text))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      value = {
        "{} || {} && {} → (({}||{})&&{})",
        "{} && {} >> {} || {} ~ {} → (({}&&({}>>{}))||({}~{}))",
        "{} !< {} &>> {} → (({}!<{})&>>{})",
      })
  void operators_ofSpans_bindAsInTempo(String text, String expected) {
    assertThat(bound(((Query.Spans) Parser.parse(text)).expression())).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '\u0001',
      value = {
        "{} → { }",
        "{span.http.status_code>=200&&.a=`x`} → { span.http.status_code >= 200 && .a = \"x\" }",
        "{ .h\"ell\"o_wo\"r\"ld = \"GET\" } → { .hello_world = \"GET\" }",
        "{ span.\"a \\\"b\\\"\".c } → { span.\"a \\\"b\\\".c\" }",
        "{ .a@#$%*-+_?/:;'`\\ } → { .a@#$%*-+_?/:;'`\\ }",
        "{ .foo = \"G\\\"E\\\\T\\u00e9\" } → { .foo = \"G\\\"E\\\\Té\" }",
        "{ duration = 123.456us && traceDuration > 1h30m } → "
            + "{ duration = 123us456ns && traceDuration > 1h30m }",
        "{ event:timeSinceStart > -5s || .x < minInt } → "
            + "{ event:timeSinceStart > -5s || .x < minInt }",
        "{ .a = -9223372036854775808 } → { .a = minInt }",
        "{ parent.resource.service.name != parent.\"span.x\" } → "
            + "{ parent.resource.service.name != parent.\"span.x\" }",
        "{ true /* block // */ } // end → { }",
        "{ nil = .a } | by(1 + .a) | coalesce() → { nil = .a } | by(1 + .a) | coalesce()",
        "{} | avg(duration)>1s | select(.a,.b) → { } | avg(duration) > 1s | select(.a, .b)",
        "({}|count())>({}|max(.a)*2) → ({ } | count()) > ({ } | max(.a) * 2)",
        "({}|{}) && count() > 2 → ({ } | { }) && count() > 2",
        "{} | rate()by(name)>10|topk(5) → { } | rate() by (name) > 10 | topk(5)",
        "{}|quantile_over_time(duration,.99,0.5) → { } | quantile_over_time(duration, 0.99, 0.5)",
        "100*({}|rate())/({}|rate())>5 with(sample=true) → "
            + "100 * ({ } | rate()) / ({ } | rate()) > 5 with (sample=true)",
        "({}|rate())/(1024*1024) → ({ } | rate()) / 1048576",
        "{}|compare({status=error},10,1,2) → { } | compare({ status = error }, 10, 1, 2)",
      })
  void queries_havePrintedForm(String query, String expected) {
    Query parsed = Parser.parse(query);

    assertThat(Printer.print(parsed)).isEqualTo(expected);
    assertThat(Parser.parse(expected)).isEqualTo(parsed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      quoteCharacter = '\u0001',
      value = {
        " → 1:1 → unexpected end in query (expected: { or a function)",
        "{ → 1:2 → unexpected end in field expression (expected: a field or a value)",
        "{ .a = → 1:7 → unexpected end in field expression (expected: a field or a value)",
        "{ .a = 1 → 1:9 → unexpected end in condition (expected: '}')",
        "{ foo = 1 } → 1:3 → unexpected 'foo' in field expression "
            + "(expected: a field such as span:name, or a value)",
        "{ name } → 1:3 → condition: text (expected: true or false)",
        "{ name = 1 } → 1:8 → text = number (expected: values of one type)",
        "{ status > ok } → 1:10 → status > status (expected: two numbers or two strings)",
        "{ name + 1 = 2 } → 1:3 → operand of +: text (expected: a number)",
        "{ .a =~ 1 } → 1:9 → operand of =~ (expected: a regular expression in quotes)",
        "{ .a =~ \"(\" } → 1:9 → invalid regular expression: ",
        "{ .1abc } → 1:3 → invalid number '.1abc' (for example 10, 0.5 or 1h30m)",
        "{ .a = 99999999999999999999 } → 1:8 → number too large (expected: <= 9223372036854775807)",
        "{ .foo = \"G\\ET\" } → 1:10 → invalid escape in a string (expected: an escape such as \\\" or \\\\)",
        "{ .foo = \"GET } → 1:10 → unterminated string (expected: \")",
        "{ span. = 1 } → 1:3 → attribute without a name",
        "{ ? } → 1:3 → unexpected '?' (expected: a word, a value or an operator)",
        "{} /* → 1:4 → unterminated comment (expected: */)",
        "{} {} → 1:4 → unexpected '{' in query (expected: an operator or the end)",
        "{} | count() → 1:1 → a number is not a query (expected: spans, or a comparison)",
        "{} > 1 → 1:4 → invalid operands of > (expected: two numbers, or spans on both sides)",
        "{} | rate() + 1 → 1:13 → unexpected '+' in query (expected: an operator or the end)",
        "({}|rate()) * 10s → 1:13 → invalid operands of * (expected: series, or a number without a unit)",
        "{} | topk(5) → 1:6 → unexpected 'topk' in query (expected: { or a function of spans)",
        "{} | rate() | {} → 1:15 → unexpected '{' (expected: topk or bottomk)",
        "{} | quantile_over_time(duration, 2) → 1:35 → invalid quantile: 2.0 (expected: 0 to 1)",
        "{} | compare({}) > 1 → 1:18 → unexpected '>' in query "
            + "(expected: end of input after compare())",
      })
  void error_hasItsCauseAndPosition(String query, String place, String problem) {
    assertThatThrownBy(() -> Parser.parse(query == null ? "" : query))
        .isInstanceOf(SyntaxException.class)
        .hasMessageStartingWith(place + ": parse error: " + problem);
  }

  @Test
  void position_countsLines() {
    assertThatThrownBy(() -> Parser.parse("{\n  .a ==\n}"))
        .isInstanceOfSatisfying(
            SyntaxException.class,
            e -> {
              assertThat(e.line()).isEqualTo(2);
              assertThat(e.column()).isEqualTo(7);
            });
  }

  @ParameterizedTest
  @ValueSource(strings = {"(", "{", "{(", "{ !", "{ -", "{ 2 ^ ", "{} | ", "{ .a && ", "{} >> "})
  void size_isBounded(String opening) {
    assertThatThrownBy(() -> Parser.parse(opening.repeat(20_000)))
        .isInstanceOf(SyntaxException.class);
  }

  @Test
  void longestChain_isReadAndPrinted() {
    String query = "{ .a" + " || .a".repeat(1_000) + " }";

    assertThat(Printer.print(Parser.parse(query))).isEqualTo(query);
  }
}
