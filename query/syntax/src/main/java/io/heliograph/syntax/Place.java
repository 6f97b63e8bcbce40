package io.heliograph.syntax;

/**
 * A part of a query's text. All places are equal, so that expressions are that say the same.
 *
 * @param start place of its first character, from 0
 * @param end the place behind its last one
 */
public record Place(int start, int end) {

  /** The place of something that is in no query. */
  public static final Place NOWHERE = new Place(0, 0);

  /** From the begin of this one to the end of another. */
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
