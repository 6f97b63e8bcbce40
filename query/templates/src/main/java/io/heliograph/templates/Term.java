package io.heliograph.templates;

import java.util.List;

/**
 * An expression in a template. Immutable.
 *
 * <p>Where there are places in the template's text, they are for messages.
 */
sealed interface Term {

  /** A string, a number, a truth value, nil. */
  record Constant(Object value) implements Term {}

  /** The current value of the template, a {@code with} or a {@code range}. */
  record Dot() implements Term {}

  record Variable(int variable) implements Term {}

  /** The value that a variable has from now on. */
  record Assignment(int variable, Term value) implements Term {}

  /** A named member of another value: an entry, a field or a method. */
  record Member(Term of, Function member, int place) implements Term {}

  record Call(Function function, List<Term> arguments, int place) implements Term {}

  /** {@code and} and {@code or}: the first value that decides, or else the last one. */
  record Decision(boolean isDecidedByTrue, List<Term> values) implements Term {}

  /** A term that can't be evaluated. */
  record Mistake(String problem) implements Term {}
}
