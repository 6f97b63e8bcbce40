package io.heliograph.regex;

import java.util.ArrayList;
import java.util.List;

/** A node of the syntax tree. Capture groups are not represented. Immutable. */
sealed interface Node {

  /** Marks the absence of an upper bound in a {@link Repeat}. */
  int UNBOUNDED = -1;

  /** Matches one code point from a set. */
  record OneOf(CodePoints points) implements Node {}

  /** A zero-width assertion between two code points. */
  record Place(Condition condition) implements Node {}

  /** A concatenation. With no parts it matches the empty string. */
  record Sequence(List<Node> parts) implements Node {}

  /** An alternation of the parts. */
  record Choice(List<Node> parts) implements Node {}

  /**
   * A repetition.
   *
   * @param max the maximum count, or {@link #UNBOUNDED}
   */
  record Repeat(Node part, int min, int max) implements Node {}

  /** Matches any string. */
  Node ANYTHING = new Repeat(new OneOf(CodePoints.ALL), 0, UNBOUNDED);

  /** Concatenates the parts, flattening nested sequences. */
  static Node sequence(List<Node> parts) {
    List<Node> flat = new ArrayList<>();
    parts.forEach(part -> flat.addAll(partsOf(part)));
    return flat.size() == 1 ? flat.getFirst() : new Sequence(List.copyOf(flat));
  }

  /** The parts of a sequence; any other node is its own only part. */
  static List<Node> partsOf(Node node) {
    return node instanceof Sequence(List<Node> parts) ? parts : List.of(node);
  }
}
