package io.heliograph.syntax;

/**
 * A range of characters in a query. All instances are equal, so that positions do not affect the
 * equality of expressions.
 *
 * @param start zero-based index of the first character
 * @param end index after the last character
 */
public record SourceRange(int start, int end) {

  /** The range of a node that was not parsed from a query. */
  public static final SourceRange NONE = new SourceRange(0, 0);

  /** The range from the start of this one to the end of another. */
  public SourceRange to(SourceRange last) {
    return new SourceRange(start, last.end);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SourceRange;
  }

  @Override
  public int hashCode() {
    return 0;
  }
}
