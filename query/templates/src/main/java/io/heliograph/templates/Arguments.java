package io.heliograph.templates;

import com.google.re2j.Pattern;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;

/** The arguments of a function, and the context that it may use. Confined to one thread. */
public final class Arguments {

  /** A regular expression takes a step for each of its characters and so many of a text. */
  private static final int SEARCHED_PER_STEP = 1_024;

  /** Compiling a regular expression takes a step for so many of its parts. */
  private static final int COMPILED_PER_STEP = 8;

  private final Object[] values;
  private final Execution execution;

  Arguments(Object[] values, Execution execution) {
    this.values = values;
    this.execution = execution;
  }

  public int count() {
    return values.length;
  }

  public Object value(int place) {
    return values[place];
  }

  /** All from a place on. */
  public List<Object> values(int from) {
    return Arrays.asList(values).subList(from, values.length);
  }

  /** A value as an action writes it. */
  public String text(int place) {
    return execution.text(values[place]);
  }

  /** A value that must be a string. */
  public String string(int place) {
    if (values[place] instanceof String text) {
      return text;
    }
    throw Values.unexpected(values[place], "a string");
  }

  /** A value that must be a time. */
  public ZonedDateTime time(int place) {
    if (values[place] instanceof ZonedDateTime time) {
      return time;
    }
    throw Values.unexpected(values[place], "a time");
  }

  /** The regular expression that a value is, to be searched for in a text. */
  public Pattern regex(int place, String text) {
    String expression = text(place);
    spend(expression.length() * (1L + text.length() / SEARCHED_PER_STEP));
    Regexes.Compiled regex = Regexes.SHARED.of(expression);
    // Also when it was cached, so that the result does not depend on other templates.
    spend(regex.cost() / COMPILED_PER_STEP);
    return regex.pattern();
  }

  /** The form of a time that a value is. */
  public TimeLayout layout(int place) {
    String layout = text(place);
    spend(layout.length());
    return execution.timeLayouts().layout(layout);
  }

  /** The context that the template's caller gave for the functions. */
  public Object context() {
    return execution.context();
  }

  /** Counts work beyond reading the arguments' texts and writing the result's. */
  public void spend(long steps) {
    execution.spend(steps);
  }
}
