package io.heliograph.promql.syntax;

import io.heliograph.syntax.RegexBudget;
import io.heliograph.syntax.Scanner;
import io.heliograph.syntax.Token.Kind;
import io.heliograph.syntax.Tokens;
import java.util.regex.Pattern;

/** Splits a query into tokens. */
final class Lexer {

  /** The maximum number of binary operators in a query. */
  private static final int OPERATORS_MAX = 200;

  private static final Pattern SPACE = Pattern.compile("[ \\t\\r\\n]+");
  private static final Pattern COMMENT = Pattern.compile("#[^\\r\\n]*");
  private static final Pattern WORD = Pattern.compile("[a-zA-Z_:][a-zA-Z0-9_:]*");
  private static final Pattern WORD_IN_BRACKETS = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*");
  private static final Pattern DURATION = Pattern.compile("(?:[0-9]+(?:ms|[smhdwy]))+\\b");
  private static final Pattern NUMBER =
      Pattern.compile(
          "(?:0[xX][0-9a-fA-F_]*(?:\\.[0-9a-fA-F_]*)?(?:[pP][+-]?[0-9_]+)?"
              + "|(?:[0-9][0-9_]*(?:\\.[0-9_]*)?|\\.[0-9][0-9_]*)(?:[eE][+-]?[0-9_]+)?)"
              + "(?![a-zA-Z0-9_])");
  private static final Pattern SIGN =
      Pattern.compile("==|!=|=~|!~|<=|>=|</|>/|[-+*/%^=<>(){}\\[\\],:@]");

  private Lexer() {}

  static Tokens tokens(String query, RegexBudget regexes) {
    Scanner scanner = new Scanner(query, Integer.MAX_VALUE);
    // Inside brackets a colon is a separate token; elsewhere it may be part of a name.
    boolean isInBrackets = false;
    while (scanner.skip(SPACE, COMMENT)) {
      char first = scanner.letter();
      if (first == '"' || first == '\'' || first == '`') {
        String text = scanner.string(false);
        scanner.take(Kind.STRING, text, text);
      } else if (!scanner.take(Kind.WORD, isInBrackets ? WORD_IN_BRACKETS : WORD)
          && !scanner.take(Kind.DURATION, DURATION)
          && !scanner.take(Kind.NUMBER, NUMBER)
          && !scanner.take(Kind.SIGN, SIGN)) {
        throw scanner.unexpected("");
      }
      isInBrackets = first == '[' || (isInBrackets && first != ']');
    }
    return new Tokens(query, scanner.tokens(), OPERATORS_MAX, regexes);
  }
}
