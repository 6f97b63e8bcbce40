package io.heliograph.syntax;

/** Thrown for an invalid query. The message gives the position, and usually the expected input. */
public final class SyntaxException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  private final int line;
  private final int column;
  private final String problem;

  public SyntaxException(String query, SourceRange location, String problem) {
    this(
        position(query, location.start()) + ": parse error: " + problem,
        line(query, location.start()),
        column(query, location.start()),
        problem);
  }

  private SyntaxException(String message, int line, int column, String problem) {
    super(message);
    this.line = line;
    this.column = column;
    this.problem = problem;
  }

  /** Returns a copy with another message. */
  public SyntaxException withMessage(String message) {
    return new SyntaxException(message, line, column, problem);
  }

  /** The problem, without the position. */
  public String problem() {
    return problem;
  }

  /** The one-based line of the error. */
  public int line() {
    return line;
  }

  /** The one-based column of the error, in UTF-16 code units. */
  public int column() {
    return column;
  }

  /** Formats a position in a query as line and column, such as {@code 1:5}. */
  public static String position(String query, int position) {
    return line(query, position) + ":" + column(query, position);
  }

  private static int line(String query, int position) {
    return 1 + (int) query.chars().limit(position).filter(character -> character == '\n').count();
  }

  private static int column(String query, int position) {
    return position - query.lastIndexOf('\n', position - 1);
  }
}
