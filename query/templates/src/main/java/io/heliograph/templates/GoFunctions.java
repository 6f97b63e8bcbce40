package io.heliograph.templates;

import java.util.List;

/** The built-in functions of Go templates. */
final class GoFunctions {

  static final List<Function> ALL =
      List.of(
          // The execution evaluates these two itself, in order to short-circuit.
          Function.from("and", 1, a -> a.value(a.count() - 1)),
          Function.from("or", 1, a -> a.value(a.count() - 1)),
          Function.of("not", 1, a -> !Values.isTrue(a.value(0))),
          Function.from("eq", 2, GoFunctions::equalsAny),
          Function.of("ne", 2, a -> !Values.areEqual(a.value(0), a.value(1))),
          Function.of("lt", 2, a -> Values.isLess(a.value(0), a.value(1))),
          Function.of("le", 2, a -> isLessOrEqual(a.value(0), a.value(1))),
          Function.of("gt", 2, a -> !isLessOrEqual(a.value(0), a.value(1))),
          Function.of("ge", 2, a -> !Values.isLess(a.value(0), a.value(1))),
          Function.of("len", 1, a -> Values.length(a.value(0))),
          Function.from(
              "index", 1, a -> a.values(0).stream().reduce(Values::element).orElseThrow()),
          new Function("slice", 1, 3, Values::slice),
          Function.from("print", 0, GoFunctions::printed),
          Function.from("println", 0, GoFunctions::printedLine),
          Function.from("printf", 1, a -> GoFormat.formatted(a.text(0), a.values(1))),
          Function.from("html", 0, a -> Escapes.html(printed(a))),
          Function.from("js", 0, a -> Escapes.script(printed(a))),
          Function.from("urlquery", 0, a -> Escapes.url(printed(a))));

  private GoFunctions() {}

  private static Object equalsAny(Arguments arguments) {
    Object first = arguments.value(0);
    return arguments.values(1).stream().anyMatch(value -> Values.areEqual(first, value));
  }

  private static boolean isLessOrEqual(Object left, Object right) {
    return Values.isLess(left, right) || Values.areEqual(left, right);
  }

  /** Go's {@code print}, which adds a space between two operands if neither is a string. */
  private static String printed(Arguments arguments) {
    BoundedText text = new BoundedText();
    boolean isBehindText = true;
    for (Object value : arguments.values(0)) {
      boolean isText = value instanceof String;
      text.append(isText || isBehindText ? "" : " ").append(GoFormat.printed(value));
      isBehindText = isText;
    }
    return text.toString();
  }

  private static String printedLine(Arguments arguments) {
    BoundedText text = new BoundedText();
    String separator = "";
    for (Object value : arguments.values(0)) {
      text.append(separator).append(GoFormat.printed(value));
      separator = " ";
    }
    return text.append("\n").toString();
  }
}
