package io.heliograph.regex;

import java.util.List;

/** The strings that a text must contain to match an expression. Immutable. */
public sealed interface Requirement {

  /**
   * A text that occurs.
   *
   * @param ignoreCase whether its ASCII letters, which are lower case then, may be in either case
   */
  record Text(String text, boolean ignoreCase) implements Requirement {

    /** Prepares the search for this text. */
    public ByteSearch search() {
      return ByteSearch.of(text, ignoreCase);
    }
  }

  /** All of the parts, in any order; without a part, nothing is known. */
  record All(List<Requirement> parts) implements Requirement {}

  /** At least one of the parts. */
  record Any(List<Requirement> parts) implements Requirement {}

  Requirement NOTHING = new All(List.of());

  /** The conjunction, simplified. */
  static Requirement allOf(List<Requirement> parts) {
    List<Requirement> known = parts.stream().filter(part -> !part.equals(NOTHING)).toList();
    return known.size() == 1 ? known.getFirst() : new All(known);
  }

  /** The disjunction: nothing is known if nothing is of one of the parts. */
  static Requirement anyOf(List<Requirement> parts) {
    return parts.contains(NOTHING) ? NOTHING : new Any(parts);
  }
}
