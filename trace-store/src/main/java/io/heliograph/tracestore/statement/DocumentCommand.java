package io.heliograph.tracestore.statement;

import static io.heliograph.tracestore.statement.TokenList.VALUE;

import java.util.Set;

/**
 * Normalizes a command for a document database, written as JSON, as a Python dictionary or in the
 * MongoDB shell's syntax. Keys, field references and collection names are kept. Confined to one
 * thread.
 */
final class DocumentCommand {

  /** The top-level keys whose value is a collection. */
  private static final Set<String> COMMANDS =
      Set.of(
          "aggregate",
          "collection",
          "count",
          "createIndexes",
          "delete",
          "distinct",
          "find",
          "findAndModify",
          "insert",
          "mapReduce",
          "update");

  private static final String PUNCTUATION = "{}[](),:";

  private final TextCursor in;
  private final TokenList tokens = new TokenList();

  private DocumentCommand(String text) {
    this.in = new TextCursor(text);
  }

  /**
   * @param collection the collection name to prepend unless the command already names it; empty if
   *     it is unknown
   */
  static String normalize(String text, String collection) {
    DocumentCommand command = new DocumentCommand(text);
    while (command.in.hasMore()) {
      command.next();
    }
    String normalized = command.tokens.join(DocumentCommand::isSpaced);
    return normalized.isEmpty() || normalized.contains(collection)
        ? normalized
        : collection + ": " + normalized;
  }

  private void next() {
    char first = in.peek(0);
    if (first <= ' ') {
      in.skip(1);
    } else if (PUNCTUATION.indexOf(first) >= 0) {
      in.skip(1);
      tokens.add(String.valueOf(first));
    } else {
      scalar(first);
    }
  }

  private void scalar(char first) {
    int start = in.position();
    if (isQuote(first)) {
      in.skipQuoted(first, true);
    } else {
      in.skipWhile(next -> next > ' ' && !isQuote(next) && PUNCTUATION.indexOf(next) < 0);
    }
    String text = in.since(start);
    in.skipWhile(next -> next <= ' ');
    if (in.peek(0) == ':' || (isQuote(first) && isName(text))) {
      tokens.add(text);
    } else if (!isQuote(first) && tokens.depth() == 0) {
      tokens.add(NameSegments.maskPath(text));
    } else {
      skipArguments();
      if (!tokens.last(0).equals(VALUE)) {
        tokens.add(VALUE);
      }
    }
  }

  /** Whether a quoted value is a field reference such as {@code "$price"}, or a collection. */
  private boolean isName(String quoted) {
    if (quoted.length() > 2 && quoted.charAt(1) == '$' && Character.isLetter(quoted.charAt(2))) {
      return true;
    }
    return tokens.depth() == 1
        && tokens.last(0).equals(":")
        && COMMANDS.contains(tokens.last(1).replace("\"", "").replace("'", ""));
  }

  /** Skips the arguments of a value such as {@code ObjectId('...')}. */
  private void skipArguments() {
    int depth = 0;
    while (in.hasMore() && (depth > 0 || in.peek(0) == '(')) {
      char next = in.peek(0);
      depth += next == '(' ? 1 : next == ')' ? -1 : 0;
      if (isQuote(next)) {
        in.skipQuoted(next, true);
      } else {
        in.skip(1);
      }
    }
  }

  private static boolean isQuote(int character) {
    return character == '"' || character == '\'';
  }

  private static boolean isSpaced(String left, String right) {
    return !TokenList.isOpening(left)
        && !TokenList.isClosing(right)
        && !right.equals(",")
        && !right.equals(":")
        && !right.equals("(")
        && !right.startsWith(".");
  }
}
