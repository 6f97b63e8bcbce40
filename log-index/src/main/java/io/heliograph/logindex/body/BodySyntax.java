package io.heliograph.logindex.body;

import io.heliograph.base.text.Escapes;

/** The parts of the syntax of body fields that go beyond JSON and plain logfmt. Immutable. */
public interface BodySyntax {

  BodySyntax STANDARD = new BodySyntax() {};

  /** Whether a number at the end of a path is a tag in FIX messages. */
  default boolean hasFixTags() {
    return true;
  }

  /** The end of a delimiter of pairs other than a space; {@code at} if there is none. */
  default int delimiterEnd(byte[] text, int at, int end) {
    return Escapes.delimiterEnd(text, at, end);
  }
}
