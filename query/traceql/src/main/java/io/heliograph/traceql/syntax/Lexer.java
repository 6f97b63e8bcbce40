package io.heliograph.traceql.syntax;

import io.heliograph.syntax.Decimal;
import io.heliograph.syntax.GoDuration;
import io.heliograph.syntax.Literals;
import io.heliograph.syntax.Scanner;
import io.heliograph.syntax.SourceRange;
import io.heliograph.syntax.SyntaxException;
import io.heliograph.syntax.Token;
import io.heliograph.syntax.Token.Kind;
import java.util.List;
import java.util.regex.Pattern;

/** Splits a query into tokens. Confined to one thread. */
final class Lexer {

  private static final Pattern SPACE = Pattern.compile("[\\p{javaWhitespace}\\p{javaSpaceChar}]+");
  private static final Pattern COMMENT = Pattern.compile("//[^\\n]*|/\\*(?s:.*?)\\*/");

  /** A name or a keyword, optionally with a scope such as {@code span:}. */
  private static final Pattern WORD = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*(?::[a-zA-Z0-9_]*)?");

  /** Operators and brackets. */
  private static final Pattern SIGN =
      Pattern.compile("[!&]?(?:>>|<<)|&&|\\|\\||[!&][<>~]|[!<>]=|=~|[-{}(),=<>~|+*/%^!]");

  /** The characters that end an attribute's name, besides a space. */
  private static final String NAME_ENDS = "{}(),=~!<>&|^\"";

  private static final String PARENT = "parent.";

  private final String query;
  private final Scanner scanner;

  private Lexer(String query) {
    this.query = query;
    this.scanner = new Scanner(query, Parser.LENGTH_MAX);
  }

  /** Returns the tokens of a query, ending with an end token. */
  static List<Token> tokens(String query) {
    Lexer lexer = new Lexer(query);
    lexer.readAll();
    return lexer.scanner.tokens();
  }

  /** Tokenizes a possibly truncated query. Unrecognized trailing text becomes one invalid token. */
  static List<Token> tokensOfPrefix(String query) {
    Lexer lexer = new Lexer(query);
    try {
      lexer.readAll();
    } catch (SyntaxException e) {
      lexer.scanner.take(Kind.SIGN, query.substring(lexer.scanner.at()), "");
    }
    return lexer.scanner.tokens();
  }

  private void readAll() {
    while (scanner.skip(SPACE, COMMENT)) {
      int scopes = scopesLength(scanner.at());
      if (scanner.startsWith("/*")) {
        throw scanner.error("unterminated comment (expected: */)");
      } else if (scanner.letter() == '"' || scanner.letter() == '`') {
        string();
      } else if (scanner.startsNumber()) {
        number();
      } else if (scopes > 0 || scanner.letter() == '.') {
        attribute(scanner.at(), Math.max(scopes, 1));
      } else if (!scanner.take(Kind.WORD, WORD) && !scanner.take(Kind.SIGN, SIGN)) {
        throw scanner.unexpected(" (expected: a word, a value or an operator)");
      }
    }
  }

  /** Length of the scopes before an attribute's name. */
  private int scopesLength(int start) {
    int parent = query.startsWith(PARENT, start) ? PARENT.length() : 0;
    return parent + Scope.of(query, start + parent).prefix().length();
  }

  private void string() {
    String text = scanner.string(true);
    String content =
        Literals.unquoted(text)
            .orElseThrow(() ->
                scanner.error(
                    "invalid escape in a string (expected: an escape such as \\\" or \\\\)"));
    scanner.take(Kind.STRING, text, content);
  }

  private void number() {
    String text = scanner.quantity();
    boolean isNumber = Decimal.parse(text).isPresent();
    if (!isNumber && GoDuration.nanos(text).isEmpty()) {
      throw scanner.error("invalid number '" + text + "' (for example 10, 0.5 or 1h30m)");
    }
    scanner.take(isNumber ? Kind.NUMBER : Kind.DURATION, text, text);
  }

  /** Reads an attribute. Parts of its name may be quoted. */
  private void attribute(int start, int scopesLength) {
    StringBuilder name = new StringBuilder();
    int at = start + scopesLength;
    while (at < query.length() && (query.charAt(at) == '"' || isPlain(query.charAt(at)))) {
      if (query.charAt(at) == '"') {
        at = quotedPart(at, name);
      } else {
        name.append(query.charAt(at++));
      }
    }
    if (name.isEmpty()) {
      throw scanner.error("attribute without a name");
    }
    scanner.take(Kind.ATTRIBUTE, query.substring(start, at), name.toString());
  }

  /** Whether a character is allowed in an unquoted attribute name. */
  static boolean isPlain(char letter) {
    boolean isSpace = Character.isWhitespace(letter) || Character.isSpaceChar(letter);
    return !isSpace && NAME_ENDS.indexOf(letter) < 0;
  }

  /** Appends the quoted part that starts at the given index, and returns its end. */
  private int quotedPart(int quote, StringBuilder name) {
    int at = quote + 1;
    while (at < query.length() && query.charAt(at) != '"') {
      boolean isEscaped = query.startsWith("\\\\", at) || query.startsWith("\\\"", at);
      at += isEscaped ? 1 : 0;
      name.append(query.charAt(at++));
    }
    if (at >= query.length()) {
      String problem = "unterminated quoted name (expected: \")";
      throw new SyntaxException(query, new SourceRange(quote, at), problem);
    }
    return at + 1;
  }
}
