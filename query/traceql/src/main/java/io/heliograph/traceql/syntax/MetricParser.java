package io.heliograph.traceql.syntax;

import io.heliograph.syntax.SourceRange;
import io.heliograph.syntax.Token;
import io.heliograph.syntax.Token.Kind;
import io.heliograph.syntax.Tokens;
import io.heliograph.traceql.syntax.FieldOperator.Sort;
import io.heliograph.traceql.syntax.MetricExpr.Function;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses metrics functions and the stages after them. Confined to one thread. */
record MetricParser(Tokens tokens, FieldParser fields) {

  private static final String COMPARE = "compare";

  /** Maximum number of values per attribute that a comparison may request. */
  private static final int VALUES_MAX = 1_000;

  /** Whether the next token is a metrics function. */
  boolean isNext() {
    Token word = tokens.peek();
    return word.kind() == Kind.WORD
        && (word.isWord(COMPARE) || Function.of(word.text()).isPresent());
  }

  /** Parses a metrics function. */
  MetricExpr function(SpansetExpr spans) {
    Token name = tokens.next();
    tokens.expect("(", name.text());
    return name.isWord(COMPARE)
        ? comparison(spans)
        : overTime(spans, Function.of(name.text()).orElseThrow());
  }

  private MetricExpr overTime(SpansetExpr spans, Function function) {
    Optional<FieldExpr> field =
        function.countsSpans() ? Optional.empty() : Optional.of(fields.number());
    List<Double> quantiles = new ArrayList<>();
    if (function == Function.QUANTILE) {
      do {
        tokens.expect(",", function.text());
        quantiles.add(quantile());
      } while (tokens.peek().is(","));
    }
    tokens.expect(")", function.text());
    List<FieldExpr> by = tokens.takeWord("by") ? tokens.list("by", fields::expression) : List.of();
    SourceRange location = tokens.since(spans.location());
    return new MetricExpr.OverTime(spans, function, field, quantiles, by, location);
  }

  private double quantile() {
    Token firstToken = tokens.peek();
    FieldValue quantile = fields.signedNumber();
    double value = quantile.toDouble();
    if (quantile instanceof FieldValue.Duration || value < 0 || value > 1) {
      throw tokens.error(
          firstToken.location(), "invalid quantile: " + value + " (expected: 0 to 1)");
    }
    return value;
  }

  private MetricExpr comparison(SpansetExpr spans) {
    SpansetExpr.Filter selection = fields.filter();
    int valuesMax =
        tokens.take(",")
            ? (int) positiveInteger(COMPARE, VALUES_MAX)
            : MetricExpr.Comparison.VALUES_DEFAULT;
    Optional<MetricExpr.Window> window = Optional.empty();
    if (tokens.take(",")) {
      long start = positiveInteger(COMPARE, Long.MAX_VALUE);
      tokens.expect(",", COMPARE);
      window = Optional.of(new MetricExpr.Window(start, positiveInteger(COMPARE, Long.MAX_VALUE)));
    }
    tokens.expect(")", COMPARE);
    SourceRange location = tokens.since(spans.location());
    return new MetricExpr.Comparison(spans, selection, valuesMax, window, location);
  }

  private long positiveInteger(String where, long max) {
    Token firstToken = tokens.peek();
    if (fields.signedNumber() instanceof FieldValue.Int(long number)
        && number >= 1
        && number <= max) {
      return number;
    }
    throw tokens.error(
        firstToken.location(),
        "invalid argument of " + where + " (expected: an integer from 1 to " + max + ")");
  }

  /** Parses all following thresholds and rankings. */
  MetricExpr refined(MetricExpr series) {
    MetricExpr refined = series;
    while (tokens.peek().is("|") || comparison().isPresent()) {
      if (refined instanceof MetricExpr.Comparison) {
        throw tokens.unexpected("query", "end of input after compare()");
      }
      refined = tokens.take("|") ? ranking(refined) : threshold(refined);
    }
    return refined;
  }

  private Optional<FieldOperator> comparison() {
    Token token = tokens.peek();
    return token.kind() == Kind.SIGN
        ? FieldOperator.of(token.text()).filter(operator -> operator.sort() == Sort.COMPARISON)
        : Optional.empty();
  }

  private MetricExpr threshold(MetricExpr series) {
    FieldOperator comparison = comparison().orElseThrow();
    Token firstToken = tokens.operator();
    FieldValue number = fields.signedNumber();
    SourceRange location = series.location().to(tokens.since(firstToken.location()));
    return new MetricExpr.Threshold(series, comparison, number, location);
  }

  private MetricExpr ranking(MetricExpr series) {
    Token name = tokens.operator();
    if (!name.isWord("topk") && !name.isWord("bottomk")) {
      throw tokens.error(
          name.location(), "unexpected " + name.described() + " (expected: topk or bottomk)");
    }
    int count =
        tokens.inParentheses(
            name.text(), () -> (int) positiveInteger(name.text(), Integer.MAX_VALUE));
    return new MetricExpr.Ranking(
        series, name.isWord("topk"), count, series.location().to(tokens.since(name.location())));
  }
}
