package io.heliograph.alerting.rulefile;

import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.query.PromqlExpression;
import io.heliograph.alerting.query.RuleExpression;
import io.heliograph.alerting.query.StoreExpression;
import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.logql.syntax.Parser;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.syntax.SyntaxException;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Decides whether the expressions of one rule file are PromQL or LogQL. Prometheus and Loki share
 * the file format, and some expressions, such as {@code rate({job="a"}[5m])}, are valid in both.
 * These take the language of the file's other expressions, with a warning. Confined to one thread.
 */
final class RuleLanguages {

  private static final String AMBIGUOUS = "valid as PromQL and as LogQL";
  private static final String REMEDY =
      "add the line '# language: promql' or '# language: logql' to the file";

  private static final Comparator<SyntaxException> BY_POSITION =
      Comparator.comparingInt(SyntaxException::line).thenComparingInt(SyntaxException::column);

  private final Set<Language> context;
  private final boolean defaultsToPromql;
  private final Set<Language> found = EnumSet.noneOf(Language.class);
  private boolean hasAmbiguous;

  /**
   * @param context the languages of the file's unambiguous expressions
   * @param defaultsToPromql whether a file with only ambiguous expressions is valid
   */
  RuleLanguages(Set<Language> context, boolean defaultsToPromql) {
    this.context = Set.copyOf(context);
    this.defaultsToPromql = defaultsToPromql;
  }

  /** The languages of the unambiguous expressions so far. */
  Set<Language> found() {
    return found;
  }

  boolean hasAmbiguous() {
    return hasAmbiguous;
  }

  /**
   * Parses an expression.
   *
   * @param declared the language that the file declares
   * @param isPrometheusRule makes PromQL the default; Alloy also loads LogQL from such objects
   * @throws IllegalArgumentException if the expression is invalid, or its language is undecidable
   */
  RuleExpression parse(
      String text,
      Optional<Language> declared,
      boolean isPrometheusRule,
      Consumer<String> warnings) {
    if (declared.isPresent()) {
      return declared.get() == Language.LOGQL ? logql(text) : PromqlExpression.parse(text);
    }
    PromqlExpression promql;
    try {
      promql = PromqlExpression.parse(text);
    } catch (SyntaxException e) {
      return logqlInstead(text, e);
    }
    if (selectors(promql.tree()).findAny().isEmpty()) {
      // A constant means the same in both languages.
      return promql;
    }
    if (selectors(promql.tree()).anyMatch(RuleLanguages::namesMetric) || !isLogql(text)) {
      found.add(Language.PROMQL);
      return promql;
    }
    hasAmbiguous = true;
    if (context.size() > 1 || (context.isEmpty() && !defaultsToPromql && !isPrometheusRule)) {
      throw new IllegalArgumentException(
          AMBIGUOUS + (context.isEmpty() ? "; " : "; use one language per file, and ") + REMEDY);
    }
    boolean isLogql = context.contains(Language.LOGQL);
    warnings.accept(
        "expr: %s, and is read as %s; %s"
            .formatted(AMBIGUOUS, isLogql ? "LogQL" : "PromQL", REMEDY));
    return isLogql ? logql(text) : promql;
  }

  /** Also reports the LogQL error if that parser got further. */
  private RuleExpression logqlInstead(String text, SyntaxException promqlError) {
    try {
      RuleExpression logql = logql(text);
      found.add(Language.LOGQL);
      return logql;
    } catch (SyntaxException e) {
      throw BY_POSITION.compare(e, promqlError) > 0
          ? promqlError.withMessage(promqlError.getMessage() + "; as LogQL: " + e.getMessage())
          : promqlError;
    }
  }

  private static RuleExpression logql(String text) {
    if (!(Parser.parse(text) instanceof MetricExpr)) {
      throw new IllegalArgumentException(
          "a LogQL log query (expected: a metric query, such as count_over_time({...}[1m]))");
    }
    return StoreExpression.instant(Language.LOGQL, text);
  }

  private static boolean isLogql(String text) {
    try {
      var _ = Parser.parse(text);
      return true;
    } catch (SyntaxException e) {
      return false;
    }
  }

  private static Stream<Expr.VectorSelector> selectors(Expr expression) {
    return expression instanceof Expr.VectorSelector selector
        ? Stream.of(selector)
        : expression.parts().stream().flatMap(RuleLanguages::selectors);
  }

  private static boolean namesMetric(Expr.VectorSelector selector) {
    return selector.matchers().stream()
        .anyMatch(matcher -> matcher.name().equals(LabelMatcher.METRIC_NAME));
  }
}
