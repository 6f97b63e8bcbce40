package io.heliograph.logql.syntax;

import static io.heliograph.logql.syntax.MetricExpr.APPROX_TOPK;

import io.heliograph.logql.literal.TextRegex;
import io.heliograph.promql.syntax.Aggregator;
import io.heliograph.promql.syntax.BinaryOperator;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.ExprType;
import io.heliograph.promql.syntax.Grouping;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.promql.syntax.PromqlFunction;
import io.heliograph.promql.syntax.VectorMatching;
import io.heliograph.syntax.Decimal;
import io.heliograph.syntax.SourceRange;
import io.heliograph.syntax.Token;
import io.heliograph.syntax.Token.Kind;
import io.heliograph.syntax.Tokens;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses metric queries into PromQL trees. Confined to one thread. */
final class MetricParser {

  private static final String WHERE = "expression";

  /** Vector aggregations. Those without a PromQL aggregator become calls and allow no grouping. */
  private static final Pattern AGGREGATIONS =
      Pattern.compile(
          "sum|avg|count|min|max|stddev|stdvar|topk|bottomk|approx_topk|sort|sort_desc");

  private final Tokens tokens;
  private final LogQueryParser queries;
  private final Map<String, RangeAggregation> aggregations = new HashMap<>();

  MetricParser(Tokens tokens, LogQueryParser queries) {
    this.tokens = tokens;
    this.queries = queries;
  }

  MetricExpr query() {
    return new MetricExpr(expression(0), aggregations);
  }

  /** Parses up to the first operator that binds less tightly than {@code precedence}. */
  private Expr expression(int precedence) {
    Expr left = operand();
    for (Optional<BinaryOperator> next = operator(precedence);
        next.isPresent();
        next = operator(precedence)) {
      left = binary(left, next.get());
    }
    return left;
  }

  /** LogQL has all PromQL binary operators except atan2. */
  private Optional<BinaryOperator> operator(int precedence) {
    return BinaryOperator.of(tokens.peek(), precedence)
        .filter(operator -> operator != BinaryOperator.ATAN2);
  }

  /** Parses the next operator and its right operand, and checks the operand types. */
  private Expr binary(Expr left, BinaryOperator operator) {
    SourceRange operatorLocation = tokens.operator().location();
    boolean isBool = tokens.takeWord("bool");
    VectorMatching matching =
        VectorMatching.read(tokens, () -> labels("list of labels"), this::areLabelsNext);
    Expr right = expression(operator.rightPrecedence());
    String sign = operator.text();
    if (isBool && operator.kind() != BinaryOperator.Kind.COMPARISON) {
      throw tokens.error(
          operatorLocation,
          "the bool modifier cannot follow " + sign + " (expected: a comparison)");
    }
    boolean areVectors = left.type() == ExprType.VECTOR && right.type() == ExprType.VECTOR;
    if (!areVectors && !matching.equals(VectorMatching.DEFAULT)) {
      throw tokens.error(operatorLocation, "vector matching requires vectors on both sides");
    }
    boolean isSet = operator.kind() == BinaryOperator.Kind.SET;
    if (isSet && !areVectors) {
      throw tokens.error(operatorLocation, sign + " requires vectors on both sides");
    }
    if (isSet && matching.cardinality() != VectorMatching.Cardinality.ONE_TO_ONE) {
      throw tokens.error(operatorLocation, sign + " does not allow group_left or group_right");
    }
    matching.requireDisjoint(tokens, operatorLocation);
    return Expr.Binary.of(left, operator, isBool, matching, right);
  }

  /** Parses a list of labels in parentheses. */
  private List<String> labels(String where) {
    tokens.expect("(", where);
    return tokens.itemsUntil(
        ")", where, () -> tokens.expect(Kind.WORD, where, "a label name").text());
  }

  /** Whether the next parentheses hold a label list instead of the right operand. */
  private boolean areLabelsNext() {
    boolean isName = tokens.peek(1).kind() == Kind.WORD;
    boolean isListed = isName && (tokens.peek(2).is(",") || tokens.peek(2).is(")"));
    return tokens.peek().is("(") && (isListed || tokens.peek(1).is(")"));
  }

  private Expr operand() {
    Token first = tokens.peek();
    if (first.kind() == Kind.NUMBER || first.is("-") || first.is("+")) {
      return number(WHERE);
    }
    if (first.is("(")) {
      Expr inner = tokens.inParentheses("parentheses", () -> tokens.nested(() -> expression(0)));
      return new Expr.Parentheses(inner, tokens.since(first.location()));
    }
    if (first.kind() != Kind.WORD) {
      throw tokens.unexpected(WHERE, "a number or a call such as rate");
    }
    return tokens.nested(this::call);
  }

  private Expr.NumberLiteral number(String where) {
    SourceRange first = tokens.peek().location();
    boolean isNegative = tokens.takeMinus();
    Token number = tokens.expect(Kind.NUMBER, where, "a number");
    double value = Decimal.parse(number.text()).orElseThrow();
    if (Double.isInfinite(value)) {
      throw tokens.error(
          number.location(), "number is too large: " + number.text() + " (expected: < 1.8e308)");
    }
    return new Expr.NumberLiteral(isNegative ? -value : value, false, tokens.since(first));
  }

  private Expr call() {
    Token word = tokens.next();
    String name = word.text().toLowerCase(Locale.ROOT);
    Optional<RangeOperation> ofRange = RangeOperation.of(name);
    if (ofRange.isPresent()) {
      return rangeAggregation(ofRange.get(), word.location());
    }
    if (name.equals("approx_count_distinct")) {
      return distinctCount(name, word.location());
    }
    if (AGGREGATIONS.matcher(name).matches()) {
      return aggregation(name, word.location());
    }
    if (!name.equals("vector") && !name.equals("label_replace")) {
      throw tokens.error(
          word.location(),
          "unknown function '" + word.text() + "' (expected: a function such as rate or sum)");
    }
    List<Expr> arguments =
        tokens.inParentheses(
            name, () -> name.equals("vector") ? List.of(number(name)) : replacement(name));
    return call(name, arguments, word.location());
  }

  private Expr call(String name, List<Expr> arguments, SourceRange first) {
    PromqlFunction function =
        name.equals(APPROX_TOPK.name()) ? APPROX_TOPK : PromqlFunction.of(name).orElseThrow();
    return new Expr.Call(function, arguments, tokens.since(first));
  }

  /** Parses label_replace's arguments: vector, target, replacement, source and regex. */
  private List<Expr> replacement(String where) {
    List<Expr> arguments = new ArrayList<>(List.of(series(where)));
    for (int text = 1; text <= 4; text++) {
      tokens.expect(",", where);
      SourceRange location = tokens.peek().location();
      String value =
          text < 4
              ? tokens.string(where)
              : tokens.regex(where, regex -> TextRegex.pattern(regex, 0));
      arguments.add(new Expr.StringLiteral(value, location));
    }
    return arguments;
  }

  /** Parses an expression that must be a vector. */
  private Expr series(String where) {
    Expr expression = expression(0);
    if (expression.type() == ExprType.SCALAR) {
      throw tokens.error(
          expression.location(), "a scalar is not allowed in " + where + " (expected: series)");
    }
    return expression;
  }

  private Expr rangeAggregation(RangeOperation operation, SourceRange first) {
    String where = operation.text();
    tokens.expect("(", where);
    OptionalDouble parameter = OptionalDouble.empty();
    if (operation == RangeOperation.QUANTILE_OVER_TIME) {
      parameter = OptionalDouble.of(number(where).value());
      tokens.expect(",", where);
    }
    RangeAggregation ranged = queries.ranged(operation, parameter, first);
    RangeAggregation grouped =
        grouping(operation.isGrouped(), where).map(ranged::grouped).orElse(ranged);
    return selector(grouped, first);
  }

  private Expr selector(RangeAggregation range, SourceRange first) {
    Expr.VectorSelector selector = range.selector(List.of(), tokens.since(first));
    aggregations.put(selector.name(), range);
    return selector;
  }

  /**
   * Counts exactly: {@code approx_count_distinct(id, LINES [1m]) by (pod)} is {@code count by (pod)
   * (sum by (pod, id) (count_over_time(LINES | id!="" [1m])))}.
   */
  private Expr distinctCount(String where, SourceRange first) {
    tokens.expect("(", where);
    String label = tokens.expect(Kind.WORD, where, "a label name").text();
    tokens.expect(",", where);
    RangeAggregation all =
        queries.ranged(RangeOperation.COUNT_OVER_TIME, OptionalDouble.empty(), first);
    var hasValue =
        new LabelCondition.Text(new LabelMatcher(label, LabelMatcher.Kind.NOT_EQUAL, ""));
    List<Stage> stages = new ArrayList<>(all.query().stages());
    stages.add(new Stage.LabelFilter(hasValue, first));
    LogQuery lines = new LogQuery(all.query().matchers(), stages);
    Grouping grouping = grouping(true, where).orElse(new Grouping(true, List.of()));
    List<String> listed = Stream.concat(grouping.labels().stream(), Stream.of(label)).toList();
    Grouping ofValues = grouping.isWithout() ? grouping : new Grouping(false, listed);
    Grouping ofResult = grouping.isWithout() ? new Grouping(true, listed) : grouping;
    Expr counts =
        selector(
            new RangeAggregation(
                all.operation(),
                all.parameter(),
                lines,
                all.rangeNanos(),
                all.offsetNanos(),
                all.grouping()),
            first);
    return aggregated(Aggregator.COUNT, ofResult, aggregated(Aggregator.SUM, ofValues, counts));
  }

  private static Expr aggregated(Aggregator aggregator, Grouping grouping, Expr series) {
    return new Expr.Aggregation(
        aggregator, Optional.empty(), series, Optional.of(grouping), series.location());
  }

  private Expr aggregation(String name, SourceRange first) {
    Optional<Aggregator> aggregator = Aggregator.of(name);
    Optional<Grouping> before = grouping(aggregator.isPresent(), name);
    tokens.expect("(", name);
    boolean hasCount = name.endsWith("topk") || name.equals("bottomk");
    Optional<Expr> count = hasCount ? Optional.of(count(name)) : Optional.empty();
    Expr series = series(name);
    tokens.expect(")", name);
    Optional<Grouping> grouping = before.or(() -> grouping(aggregator.isPresent(), name));
    return aggregator.isPresent()
        ? new Expr.Aggregation(aggregator.get(), count, series, grouping, tokens.since(first))
        : call(name, hasCount ? List.of(count.get(), series) : List.of(series), first);
  }

  /** Parses the series count of topk or bottomk, and the comma after it. */
  private Expr count(String where) {
    Token token = tokens.peek();
    Expr.NumberLiteral number = number(where);
    double count = number.value();
    if (count < 1 || count > Integer.MAX_VALUE || count != Math.rint(count)) {
      throw tokens.error(
          token.location(), "invalid number of series: " + token.text() + " (expected: >= 1)");
    }
    tokens.expect(",", where);
    return number;
  }

  private Optional<Grouping> grouping(boolean isAllowed, String where) {
    Token keyword = tokens.peek();
    if (!isAllowed && (keyword.isWord("by") || keyword.isWord("without"))) {
      throw tokens.error(
          keyword.location(),
          keyword.text() + " is not allowed with " + where + " (expected: no grouping)");
    }
    return Grouping.read(tokens, () -> labels(where));
  }
}
