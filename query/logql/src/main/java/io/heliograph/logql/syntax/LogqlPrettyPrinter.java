package io.heliograph.logql.syntax;

import static io.heliograph.promql.syntax.Printer.aggregatorOf;
import static io.heliograph.promql.syntax.Printer.operatorOf;

import io.heliograph.promql.syntax.Expr;
import java.util.List;
import java.util.stream.Collectors;

/** Pretty-prints long queries on several indented lines. */
public final class LogqlPrettyPrinter {

  private static final int LENGTH_MAX = 100;
  private static final String INDENT = "  ";

  private LogqlPrettyPrinter() {}

  /** Prints a query. Parsing the result gives an equal query. */
  public static String print(io.heliograph.logql.syntax.Expr query) {
    return switch (query) {
      case MetricExpr numbers -> print(numbers, numbers.tree(), "");
      case LogQuery lines when Printer.print(lines).length() > LENGTH_MAX -> lines(lines, "");
      case LogQuery lines -> Printer.print(lines);
    };
  }

  private static String print(MetricExpr query, Expr part, String indent) {
    String line = indent + oneLine(part);
    if (line.length() <= LENGTH_MAX) {
      return line;
    }
    return switch (part) {
      case Expr.VectorSelector selector -> print(query.aggregation(selector), indent);
      case Expr.Parentheses parentheses -> indent + arguments(query, part.parts(), indent);
      case Expr.Aggregation aggregation ->
          indent + aggregatorOf(aggregation) + arguments(query, part.parts(), indent);
      case Expr.Call call when !call.function().name().equals("vector") ->
          indent + call.function().name() + arguments(query, part.parts(), indent);
      case Expr.Binary binary ->
          String.join(
              "\n",
              print(query, binary.left(), indent),
              indent + operatorOf(binary),
              print(query, binary.right(), indent));
      default -> line;
    };
  }

  private static String oneLine(Expr part) {
    return io.heliograph.promql.syntax.Printer.print(part);
  }

  /** Prints the vector argument on its own lines, after a topk count and before any strings. */
  private static String arguments(MetricExpr query, List<Expr> arguments, String indent) {
    int series = arguments.size() == 2 ? 1 : 0;
    String count = series == 0 ? "" : oneLine(arguments.getFirst()) + ",";
    String inner = indent + INDENT;
    List<String> stringArguments =
        arguments.stream().skip(series + 1L).map(LogqlPrettyPrinter::oneLine).toList();
    String trailing =
        stringArguments.isEmpty() ? "" : ",\n" + inner + String.join(", ", stringArguments);
    return "("
        + count
        + "\n"
        + print(query, arguments.get(series), inner)
        + trailing
        + "\n"
        + indent
        + ")";
  }

  private static String print(RangeAggregation aggregation, String indent) {
    return String.join(
        "\n",
        indent + Printer.head(aggregation).strip(),
        lines(aggregation.query(), indent + INDENT) + " " + Printer.range(aggregation),
        indent + Printer.tail(aggregation));
  }

  /** Each stage on a line of its own. */
  private static String lines(LogQuery query, String indent) {
    return indent
        + Printer.selector(query.matchers())
        + query.stages().stream()
            .map(stage -> "\n" + indent + INDENT + StagePrinter.print(stage))
            .collect(Collectors.joining());
  }
}
