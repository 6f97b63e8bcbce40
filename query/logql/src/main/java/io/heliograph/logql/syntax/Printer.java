package io.heliograph.logql.syntax;

import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.syntax.GoDuration;
import io.heliograph.syntax.GoNumbers;
import java.util.List;
import java.util.stream.Collectors;

/** Prints queries on one line, in canonical form. */
public final class Printer {

  private Printer() {}

  /** Prints a query. Parsing the result gives an equal query. */
  public static String print(Expr query) {
    return switch (query) {
      case LogQuery lines -> lines(lines);
      case MetricExpr numbers -> io.heliograph.promql.syntax.Printer.print(numbers.tree());
    };
  }

  private static String lines(LogQuery query) {
    return selector(query.matchers())
        + query.stages().stream()
            .map(stage -> " " + StagePrinter.print(stage))
            .collect(Collectors.joining());
  }

  /** Prints a stream selector. */
  public static String selector(List<LabelMatcher> matchers) {
    return matchers.stream().map(LabelMatcher::text).collect(Collectors.joining(", ", "{", "}"));
  }

  /** Prints a range aggregation. */
  public static String print(RangeAggregation aggregation) {
    return head(aggregation)
        + lines(aggregation.query())
        + " "
        + range(aggregation)
        + tail(aggregation);
  }

  /** The text before the selector. */
  static String head(RangeAggregation aggregation) {
    String parameter =
        aggregation.parameter().isPresent()
            ? GoNumbers.plain(aggregation.parameter().getAsDouble()) + ", "
            : "";
    return aggregation.operation().text() + "(" + parameter;
  }

  static String range(RangeAggregation aggregation) {
    long offset = aggregation.offsetNanos();
    return "["
        + GoDuration.text(aggregation.rangeNanos())
        + "]"
        + (offset == 0 ? "" : " offset " + GoDuration.text(offset));
  }

  /** The text after the range. */
  static String tail(RangeAggregation aggregation) {
    return ")" + aggregation.grouping().map(grouping -> " " + grouping.text()).orElse("");
  }
}
