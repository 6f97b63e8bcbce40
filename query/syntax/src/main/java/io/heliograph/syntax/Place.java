package io.heliograph.syntax;

/**
 * A range of characters in a query. All instances are equal, so that positions do not affect the
 * equality of expressions.
 *
 * @param start zero-based index of the first character
 * @param end index after the last character
 */
public record Place(int start, int end) {

  /** The position of something that does not come from a query. */
  public static final Place NOWHERE = new Place(0, 0);

  /** The range from the start of this one to the end of another. */
  public Place to(Place last) {
    return new Place(start, last.end);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Place;
  }

  @Override
  public int hashCode() {
    return 0;
  }
}
