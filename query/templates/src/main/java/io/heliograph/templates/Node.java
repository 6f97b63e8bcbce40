package io.heliograph.templates;

import java.util.List;

/** A part of a template that writes something, or changes what others write. Immutable. */
sealed interface Node {

  /** Where an execution goes on behind a node. */
  enum Flow {
    NEXT,
    BREAK,
    CONTINUE
  }

  /** Text outside of actions. */
  record Text(String text) implements Node {}

  record Output(Term value) implements Node {}

  /** A term that is evaluated for the variable that it sets. */
  record Assignment(Term value) implements Node {}

  /** {@code if} and {@code with}: the first alternative whose condition is true, if one is. */
  record Choice(List<Alternative> alternatives) implements Node {}

  /**
   * Nodes with a condition.
   *
   * @param isWith whether its value is their dot
   */
  record Alternative(Term condition, boolean isWith, List<Node> nodes) {}

  /**
   * {@code range}: the same for each element.
   *
   * @param key place of the variable that has the element's key or number
   * @param element place of the variable that has the element
   * @param otherwise is written if there are no elements
   */
  record Loop(Term elements, int key, int element, List<Node> nodes, List<Node> otherwise)
      implements Node {}

  /** {@code break} and {@code continue}. */
  record Jump(Flow flow) implements Node {}

  /** Another template that is defined in the same text, with its dot. */
  record Include(String name, Term dot) implements Node {}
}
