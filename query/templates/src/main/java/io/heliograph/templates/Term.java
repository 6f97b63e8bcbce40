package io.heliograph.templates;

import java.util.List;

/**
 * An expression in a template. Immutable.
 *
 * <p>Source positions are kept only for error messages.
 */
sealed interface Term {

  /** A string, number, boolean or nil literal. */
  record Constant(Object value) implements Term {}

  /** The current value of the template, a {@code with} or a {@code range}. */
  record Dot() implements Term {}

  record Variable(int variable) implements Term {}

  /** Assigns a value to a variable and evaluates to that value. */
  record Assignment(int variable, Term value) implements Term {}

  /**
   * A named member of another value: an entry, a field or a method. {@code slot} is the offset in
   * the source, as in {@link Call}.
   */
  record Member(Term of, TemplateFunction member, int slot) implements Term {}

  record Call(TemplateFunction function, List<Term> arguments, int slot) implements Term {}

  /**
   * {@code and} or {@code or}: the first value that determines the result, or else the last value.
   */
  record Decision(boolean isDecidedByTrue, List<Term> values) implements Term {}

  /** A term that fails when it is evaluated. */
  record Invalid(String problem) implements Term {}
}
