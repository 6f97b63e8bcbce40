package io.heliograph.receiver.redaction.words;

/**
 * A credential's name in a string, and the context that determines where its value ends.
 *
 * @param depth the nesting depth of the enclosing strings, as {@link QuoteContext} counts it
 * @param isCustomHeader whether the name starts with {@code X-}
 * @param nameStart the index of the name
 * @param fixFieldEnd the end of the FIX value that contains the name; -1 if there is none
 */
record Parameter(
    CredentialName name,
    Style style,
    int depth,
    boolean isInSingleQuotes,
    boolean isInBrackets,
    boolean isCustomHeader,
    int nameStart,
    int fixFieldEnd) {

  /** The syntax in which a name and its value are written. */
  enum Style {
    /** {@code "name": value}, as in JSON and Python. */
    QUOTED,
    /** {@code ?name=value&next}. */
    QUERY,
    /** {@code name%3Dvalue%26next}: a query string within another. */
    ENCODED_QUERY,
    /** {@code ;name=a value;next}. */
    CONNECTION_STRING,
    /** {@code name=value next}, as in logfmt. */
    ASSIGNMENT,
    /** {@code name: value}, as in headers and prose. */
    COLON,
    /** {@code <name>value</name>}. */
    ELEMENT
  }

  boolean isInQuery() {
    return style == Style.QUERY || style == Style.ENCODED_QUERY;
  }
}
