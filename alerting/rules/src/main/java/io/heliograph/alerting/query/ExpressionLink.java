package io.heliograph.alerting.query;

import io.heliograph.templates.Escapes;
import java.util.Optional;

/** Paths at which people see what an expression gives. */
public final class ExpressionLink {

  private ExpressionLink() {}

  /** The page of the UI for its language, with the expression in it. */
  public static String page(Expression expression) {
    return switch (expression) {
      case PromqlExpression promql -> metrics(promql.toString());
      case StoreExpression(Language language, String text, Optional<Condition> condition) ->
          switch (language) {
            case PROMQL ->
                metrics(text) + (condition.orElse(null) instanceof Unusual ? "&usual=on" : "");
            case LOGQL -> "/logs?lang=logql&q=" + escaped(text);
            case TRACEQL -> "/traces?lang=traceql&q=" + escaped(text);
          };
    };
  }

  /** The page of the UI for PromQL. */
  public static String metrics(String expression) {
    return "/metrics/explore?expr=" + escaped(expression);
  }

  /** Its present values, at the path that Prometheus has for them. */
  public static String table(String expression) {
    return "/graph?g0.expr=" + escaped(expression) + "&g0.tab=1";
  }

  /** Its values over time, the same. */
  public static String graph(String expression) {
    return "/graph?g0.expr=" + escaped(expression) + "&g0.tab=0";
  }

  /** A text as the value of a parameter, escaped as Go does. */
  public static String escaped(String text) {
    return Escapes.url(text);
  }
}
