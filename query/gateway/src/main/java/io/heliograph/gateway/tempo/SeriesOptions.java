package io.heliograph.gateway.tempo;

import io.heliograph.syntax.SyntaxException;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.MetricExpr;
import io.heliograph.traceql.syntax.Parser;
import io.heliograph.traceql.syntax.Query;
import java.util.Optional;

/**
 * The response options that depend on the text of a metrics query. Immutable.
 *
 * @param function the name of the function that produces the series; empty if unknown
 * @param exemplarHint the number of exemplars that the query's hint requests
 * @param allowsSample whether the query has the hint {@code sample=true}
 */
record SeriesOptions(String function, Optional<Integer> exemplarHint, boolean allowsSample) {

  private static final int EXEMPLARS_MAX = 100;

  /** Reads a query. An invalid query has no options: its evaluation reports the error. */
  static SeriesOptions of(String query) {
    try {
      return Parser.parse(query) instanceof Query.Metrics metrics
          ? new SeriesOptions(
              function(metrics.expression()),
              metrics.hint("exemplars").flatMap(SeriesOptions::count),
              metrics.hint("sample").equals(Optional.of(new FieldValue.Bool(true))))
          : new SeriesOptions("", Optional.empty(), false);
    } catch (SyntaxException e) {
      return new SeriesOptions("", Optional.empty(), false);
    }
  }

  private static String function(MetricExpr expression) {
    return switch (expression) {
      case MetricExpr.OverTime overTime -> overTime.function().text();
      case MetricExpr.Comparison comparison -> "compare";
      case MetricExpr.Constant number -> "";
      case MetricExpr.Calculation calculation -> function(calculation.left());
      case MetricExpr.Threshold threshold -> function(threshold.series());
      case MetricExpr.Ranking ranking -> function(ranking.series());
    };
  }

  private static Optional<Integer> count(FieldValue hint) {
    return switch (hint) {
      case FieldValue.Int(long count) -> Optional.of(Math.clamp(count, 0, EXEMPLARS_MAX));
      case FieldValue.Bool(boolean isWanted) when !isWanted -> Optional.of(0);
      default -> Optional.empty();
    };
  }

  /**
   * The maximum number of exemplars over all series.
   *
   * @param requested the number given in the request parameter; 0 if unset
   */
  int exemplars(int requested) {
    boolean isGiven = requested > 0 && requested < EXEMPLARS_MAX;
    return exemplarHint.orElse(isGiven ? requested : EXEMPLARS_MAX);
  }
}
