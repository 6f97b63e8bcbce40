package io.heliograph.regex;

import java.util.List;

/** The literals that a string must contain to match an expression. Immutable. */
public sealed interface Requirement {

  /**
   * A required literal.
   *
   * @param ignoreCase whether ASCII letters match in either case; they are then stored in lower
   *     case
   */
  record Text(String text, boolean ignoreCase) implements Requirement {

    /** Creates a search for this literal. */
    public ByteSearch search() {
      return ByteSearch.of(text, ignoreCase);
    }
  }

  /** All of the parts, in any order; with no parts, nothing is required. */
  record All(List<Requirement> parts) implements Requirement {}

  /** At least one of the parts. */
  record Any(List<Requirement> parts) implements Requirement {}

  Requirement NOTHING = new All(List.of());

  /** The conjunction, simplified. */
  static Requirement allOf(List<Requirement> parts) {
    List<Requirement> known = parts.stream().filter(part -> !part.equals(NOTHING)).toList();
    return known.size() == 1 ? known.getFirst() : new All(known);
  }

  /** The disjunction. It requires nothing if any part requires nothing. */
  static Requirement anyOf(List<Requirement> parts) {
    return parts.contains(NOTHING) ? NOTHING : new Any(parts);
  }
}
