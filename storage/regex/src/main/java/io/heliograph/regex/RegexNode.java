package io.heliograph.regex;

import java.util.ArrayList;
import java.util.List;

/** A node of the syntax tree. Capture groups are not represented. Immutable. */
sealed interface RegexNode {

  /** Marks the absence of an upper bound in a {@link Repeat}. */
  int UNBOUNDED = -1;

  /** Matches one code point from a set. */
  record OneOf(CodePoints points) implements RegexNode {}

  /** A zero-width assertion between two code points. */
  record Assertion(Condition condition) implements RegexNode {}

  /** A concatenation. With no parts it matches the empty string. */
  record Sequence(List<RegexNode> parts) implements RegexNode {}

  /** An alternation of the parts. */
  record Choice(List<RegexNode> parts) implements RegexNode {}

  /**
   * A repetition.
   *
   * @param max the maximum count, or {@link #UNBOUNDED}
   */
  record Repeat(RegexNode part, int min, int max) implements RegexNode {}

  /** Matches any string. */
  RegexNode ANYTHING = new Repeat(new OneOf(CodePoints.ALL), 0, UNBOUNDED);

  /** Concatenates the parts, flattening nested sequences. */
  static RegexNode sequence(List<RegexNode> parts) {
    List<RegexNode> flat = new ArrayList<>();
    parts.forEach(part -> flat.addAll(partsOf(part)));
    return flat.size() == 1 ? flat.getFirst() : new Sequence(List.copyOf(flat));
  }

  /** The parts of a sequence; any other node is its own only part. */
  static List<RegexNode> partsOf(RegexNode node) {
    return node instanceof Sequence(List<RegexNode> parts) ? parts : List.of(node);
  }
}
