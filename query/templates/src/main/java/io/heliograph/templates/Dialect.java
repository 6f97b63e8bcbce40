package io.heliograph.templates;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A variant of the template language. Immutable.
 *
 * @param functions by name: Go's own and others
 * @param variables that are there from the start, and the members of the data that they stand for
 * @param isStrict whether a template is refused for errors that Go finds only at run time: a call
 *     with too few or too many arguments
 */
public record Dialect(
    Map<String, Function> functions, Map<String, String> variables, boolean isStrict) {

  public Dialect {
    functions = Map.copyOf(functions);
    variables = Map.copyOf(variables);
  }

  /**
   * Go's language with more functions.
   *
   * @param functions override Go's functions of the same name
   */
  public static Dialect of(
      List<Function> functions, Map<String, String> variables, boolean isStrict) {
    Map<String, Function> all = new HashMap<>();
    GoFunctions.ALL.forEach(function -> all.put(function.name(), function));
    functions.forEach(function -> all.put(function.name(), function));
    return new Dialect(all, variables, isStrict);
  }
}
