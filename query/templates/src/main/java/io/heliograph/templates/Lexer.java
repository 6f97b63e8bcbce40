package io.heliograph.templates;

import io.heliograph.syntax.Scanner;
import io.heliograph.syntax.Token;
import io.heliograph.syntax.Token.Kind;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Splits a template into tokens. Text outside of actions becomes an unquoted string token, a field
 * becomes an attribute token, and a variable becomes a word token that includes the dollar sign.
 */
final class Lexer {

  /** Text up to the next action, excluding white space that a trim marker removes. */
  private static final Pattern TEXT =
      Pattern.compile("(?:[^{\\s]++|\\s++(?!\\{\\{-\\s)|\\{(?!\\{))++");

  /** A trim marker (the hyphen next to the braces) and the white space that it removes. */
  private static final Pattern TRIMMED =
      Pattern.compile("\\s+(?=\\{\\{-\\s)|(?<=\\{\\{)-(?=\\s)|(?<=\\s)-(?=}})|(?<=\\s-}})\\s+");

  private static final Pattern OPEN = Pattern.compile("\\{\\{");
  private static final Pattern CLOSE = Pattern.compile("}}");
  private static final Pattern SPACE = Pattern.compile("\\s+");
  private static final Pattern COMMENT = Pattern.compile("/\\*(?s:.*?)\\*/");
  private static final Pattern FIELD = Pattern.compile("\\.[\\p{L}_][\\p{L}\\p{N}_]*");
  private static final Pattern WORD = Pattern.compile("[$\\p{L}_][\\p{L}\\p{N}_]*");
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?\\.?[0-9](?:[eE][+-](?=[0-9])|[\\p{L}\\p{N}_.])*+");
  private static final Pattern CHARACTER = Pattern.compile("'(?:[^'\\\\]|\\\\.)++'");
  private static final Pattern STRING = Pattern.compile("(?s)\"(?:[^\"\\\\]|\\\\.)*+\"|`[^`]*+`");
  private static final Pattern SIGN = Pattern.compile(":=|[=|(),.]");

  private Lexer() {}

  /** Returns a template's tokens, followed by an end token. */
  static List<Token> tokens(String template) {
    Scanner scanner = new Scanner(template, BoundedStringBuilder.LENGTH_MAX);
    while (scanner.skip(TRIMMED)) {
      if (!scanner.take(Kind.STRING, TEXT)) {
        scanner.take(Kind.SIGN, OPEN);
        action(scanner);
      }
    }
    return scanner.tokens();
  }

  /** Scans an action's tokens, including the closing braces. */
  private static void action(Scanner scanner) {
    while (scanner.skip(TRIMMED, SPACE, COMMENT) && !scanner.take(Kind.SIGN, CLOSE)) {
      boolean isTaken =
          scanner.take(Kind.NUMBER, NUMBER)
              || scanner.take(Kind.NUMBER, CHARACTER)
              || scanner.take(Kind.ATTRIBUTE, FIELD)
              || scanner.take(Kind.WORD, WORD)
              || scanner.take(Kind.STRING, STRING)
              || scanner.take(Kind.SIGN, SIGN);
      if (!isTaken) {
        throw scanner.unexpected(" in action");
      }
    }
  }
}
