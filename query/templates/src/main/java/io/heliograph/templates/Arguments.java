package io.heliograph.templates;

import com.google.re2j.Pattern;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;

/** The arguments and context of a template function call. Confined to one thread. */
public final class Arguments {

  /** A search costs one step per pattern character for every this many input characters. */
  private static final int SEARCHED_PER_STEP = 1_024;

  /** Compiling a regular expression costs one step for every this many of its parts. */
  private static final int COMPILED_PER_STEP = 8;

  private final Object[] values;
  private final TemplateExecution execution;

  Arguments(Object[] values, TemplateExecution execution) {
    this.values = values;
    this.execution = execution;
  }

  public int count() {
    return values.length;
  }

  public Object value(int position) {
    return values[position];
  }

  /** Returns the arguments from index {@code from} onwards. */
  public List<Object> values(int from) {
    return Arrays.asList(values).subList(from, values.length);
  }

  /** Returns an argument formatted as an action would print it. */
  public String text(int position) {
    return execution.text(values[position]);
  }

  /** Returns an argument that must be a string. */
  public String string(int position) {
    if (values[position] instanceof String text) {
      return text;
    }
    throw TemplateValues.unexpected(values[position], "a string");
  }

  /** Returns an argument that must be a time. */
  public ZonedDateTime time(int position) {
    if (values[position] instanceof ZonedDateTime time) {
      return time;
    }
    throw TemplateValues.unexpected(values[position], "a time");
  }

  /**
   * Compiles an argument as a regular expression, and charges for searching {@code text} with it.
   */
  public Pattern regex(int position, String text) {
    String expression = text(position);
    spend(expression.length() * (1L + text.length() / SEARCHED_PER_STEP));
    Regexes.Compiled regex = Regexes.SHARED.of(expression);
    // Charge for cache hits too, so that the result does not depend on other templates.
    spend(regex.cost() / COMPILED_PER_STEP);
    return regex.pattern();
  }

  /** Parses an argument as a Go time layout. */
  public TimeLayout layout(int position) {
    String layout = text(position);
    spend(layout.length());
    return execution.timeLayouts().layout(layout);
  }

  /** Returns the context that the template's caller provided for functions. */
  public Object context() {
    return execution.context();
  }

  /**
   * Charges extra steps. Reading string arguments and writing the result are charged automatically.
   */
  public void spend(long steps) {
    execution.spend(steps);
  }
}
