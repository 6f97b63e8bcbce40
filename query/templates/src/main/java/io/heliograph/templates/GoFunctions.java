package io.heliograph.templates;

import java.util.List;

/** The built-in functions of Go templates. */
final class GoFunctions {

  static final List<TemplateFunction> ALL =
      List.of(
          // The execution evaluates these two itself, in order to short-circuit.
          TemplateFunction.from("and", 1, a -> a.value(a.count() - 1)),
          TemplateFunction.from("or", 1, a -> a.value(a.count() - 1)),
          TemplateFunction.of("not", 1, a -> !TemplateValues.isTrue(a.value(0))),
          TemplateFunction.from("eq", 2, GoFunctions::equalsAny),
          TemplateFunction.of("ne", 2, a -> !TemplateValues.areEqual(a.value(0), a.value(1))),
          TemplateFunction.of("lt", 2, a -> TemplateValues.isLess(a.value(0), a.value(1))),
          TemplateFunction.of("le", 2, a -> isLessOrEqual(a.value(0), a.value(1))),
          TemplateFunction.of("gt", 2, a -> !isLessOrEqual(a.value(0), a.value(1))),
          TemplateFunction.of("ge", 2, a -> !TemplateValues.isLess(a.value(0), a.value(1))),
          TemplateFunction.of("len", 1, a -> TemplateValues.length(a.value(0))),
          TemplateFunction.from(
              "index", 1, a -> a.values(0).stream().reduce(TemplateValues::element).orElseThrow()),
          new TemplateFunction("slice", 1, 3, TemplateValues::slice),
          TemplateFunction.from("print", 0, GoFunctions::printed),
          TemplateFunction.from("println", 0, GoFunctions::printedLine),
          TemplateFunction.from("printf", 1, a -> GoFormat.formatted(a.text(0), a.values(1))),
          TemplateFunction.from("html", 0, a -> Escapes.html(printed(a))),
          TemplateFunction.from("js", 0, a -> Escapes.script(printed(a))),
          TemplateFunction.from("urlquery", 0, a -> Escapes.url(printed(a))));

  private GoFunctions() {}

  private static Object equalsAny(Arguments arguments) {
    Object first = arguments.value(0);
    return arguments.values(1).stream().anyMatch(value -> TemplateValues.areEqual(first, value));
  }

  private static boolean isLessOrEqual(Object left, Object right) {
    return TemplateValues.isLess(left, right) || TemplateValues.areEqual(left, right);
  }

  /** Go's {@code print}, which adds a space between two operands if neither is a string. */
  private static String printed(Arguments arguments) {
    BoundedStringBuilder text = new BoundedStringBuilder();
    boolean isAfterString = true;
    for (Object value : arguments.values(0)) {
      boolean isText = value instanceof String;
      text.append(isText || isAfterString ? "" : " ").append(GoFormat.printed(value));
      isAfterString = isText;
    }
    return text.toString();
  }

  private static String printedLine(Arguments arguments) {
    BoundedStringBuilder text = new BoundedStringBuilder();
    String separator = "";
    for (Object value : arguments.values(0)) {
      text.append(separator).append(GoFormat.printed(value));
      separator = " ";
    }
    return text.append("\n").toString();
  }
}
