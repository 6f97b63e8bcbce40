package io.heliograph.regex;

import java.util.ArrayList;
import java.util.List;

/** A part of an expression as it was written. What it captures doesn't matter here. Immutable. */
sealed interface Node {

  /** No upper bound of a {@link Repeat}. */
  int UNBOUNDED = -1;

  /** One code point of some. */
  record OneOf(CodePoints points) implements Node {}

  /** A place between two code points; takes none. */
  record Place(Condition condition) implements Node {}

  /** One part behind the other; without a part it matches the empty text. */
  record Sequence(List<Node> parts) implements Node {}

  /** Any of the parts. */
  record Choice(List<Node> parts) implements Node {}

  /**
   * A part several times.
   *
   * @param max or {@link #UNBOUNDED}
   */
  record Repeat(Node part, int min, int max) implements Node {}

  /** Any text. */
  Node ANYTHING = new Repeat(new OneOf(CodePoints.ALL), 0, UNBOUNDED);

  /** The parts one behind the other; nested sequences are flattened. */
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
