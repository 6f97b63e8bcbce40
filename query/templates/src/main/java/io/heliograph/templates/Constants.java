package io.heliograph.templates;

import io.heliograph.syntax.Decimal;
import io.heliograph.syntax.Literals;
import io.heliograph.syntax.Token;
import io.heliograph.syntax.Tokens;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Parses the literals of a template. */
final class Constants {

  private static final Map<String, Object> WORDS =
      Map.of("true", true, "false", false, "nil", TemplateValues.NIL);

  private Constants() {}

  /** Returns a token's value, or empty if the token is not a literal. */
  static Optional<Object> value(Token token, Tokens tokens) {
    return switch (token.kind()) {
      case NUMBER -> Optional.of(number(token, tokens));
      case STRING -> Optional.of(string(token, tokens));
      default -> Optional.ofNullable(WORDS.get(token.text()));
    };
  }

  static String string(Token token, Tokens tokens) {
    return Literals.unquoted(token.text())
        .orElseThrow(
            () -> tokens.error(token.location(), "string with an unknown escape: " + token.text()));
  }

  /**
   * Parses a number, which is an integer unless it has a decimal point or an exponent. A character
   * literal is its code point.
   */
  private static Object number(Token token, Tokens tokens) {
    if (token.text().startsWith("'")) {
      return (long) string(token, tokens).codePointAt(0);
    }
    String digits = token.text().replace("_", "").toLowerCase(Locale.ROOT);
    try {
      if (!digits.contains("0x") && (digits.contains(".") || digits.contains("e"))) {
        return Decimal.parse(digits).orElseThrow(NumberFormatException::new);
      }
      return digits.contains("0b")
          ? Long.parseLong(digits.replace("0b", ""), 2)
          : Long.decode(digits.replace("0o", "0"));
    } catch (NumberFormatException e) {
      throw tokens.error(
          token.location(),
          "invalid number '" + token.text() + "' (expected: a number such as 1.5)");
    }
  }
}
