package io.heliograph.logql.reference;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.logql.syntax.RangeAggregation;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.syntax.BinaryOperator;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.ExprType;
import io.heliograph.promql.syntax.Grouping;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Evaluates expressions at one time, from all lines.
 *
 * @param passed the cached pipeline results for the lines, reused for other evaluation times
 */
record PlainMetrics(
    List<PlainLine> lines, long unixNanos, Map<LogQuery, List<PlainPipeline.Result>> passed) {

  /** The values of series by their labels; a number has no labels. */
  Map<Map<String, String>, Double> evaluate(MetricExpr query) {
    return evaluate(query, query.tree());
  }

  private Map<Map<String, String>, Double> evaluate(MetricExpr query, Expr expression) {
    return switch (expression) {
      case Expr.NumberLiteral number -> Map.of(Map.of(), number.value());
      case Expr.Call call when call.function().name().equals("vector") ->
          evaluate(query, call.arguments().getFirst());
      case Expr.Parentheses parentheses -> evaluate(query, parentheses.expression());
      case Expr.VectorSelector selector -> range(query.aggregation(selector));
      case Expr.Aggregation aggregation -> {
        Map<Map<String, String>, List<Double>> groups = new HashMap<>();
        evaluate(query, aggregation.expression())
            .forEach((labels, value) ->
                groups
                    .computeIfAbsent(
                        grouped(
                            labels, aggregation.grouping().orElse(new Grouping(false, List.of()))),
                        key -> new ArrayList<>())
                    .add(value));
        yield combined(groups, aggregation.aggregator().text());
      }
      case Expr.Binary binary -> binary(query, binary);
      default -> throw new IllegalArgumentException("" + expression);
    };
  }

  private static Map<String, String> grouped(Map<String, String> labels, Grouping grouping) {
    Map<String, String> left = new TreeMap<>(labels);
    left.keySet().removeIf(name -> grouping.labels().contains(name) == grouping.isWithout());
    return left;
  }

  private static Map<Map<String, String>, Double> combined(
      Map<Map<String, String>, List<Double>> groups, String operation) {
    Map<Map<String, String>, Double> results = new HashMap<>();
    groups.forEach((labels, values) -> results.put(labels, combined(values, operation)));
    return results;
  }

  private static double combined(List<Double> values, String operation) {
    double sum = values.stream().mapToDouble(value -> value).sum();
    double mean = sum / values.size();
    double variance =
        values.stream().mapToDouble(value -> (value - mean) * (value - mean)).sum() / values.size();
    return switch (operation) {
      case "sum" -> sum;
      case "count" -> values.size();
      case "avg" -> mean;
      case "min" -> values.stream().mapToDouble(value -> value).min().orElseThrow();
      case "max" -> values.stream().mapToDouble(value -> value).max().orElseThrow();
      case "stdvar" -> variance;
      case "stddev" -> Math.sqrt(variance);
      default -> throw new IllegalArgumentException(operation);
    };
  }

  private Map<Map<String, String>, Double> range(RangeAggregation aggregation) {
    long end = unixNanos - aggregation.offsetNanos();
    List<PlainPipeline.Result> inRange =
        passed
            .computeIfAbsent(aggregation.query(), query -> PlainPipeline.run(query, lines))
            .stream()
            .filter(line -> line.unixNanos() > end - aggregation.rangeNanos())
            .filter(line -> line.unixNanos() <= end)
            .toList();
    Optional<Stage.Unwrap> unwrap =
        aggregation.query().stages().stream()
            .filter(Stage.Unwrap.class::isInstance)
            .map(Stage.Unwrap.class::cast)
            .findFirst();
    Map<Map<String, String>, List<PlainPipeline.Result>> groups = new HashMap<>();
    for (PlainPipeline.Result line : inRange) {
      Map<String, String> labels = new TreeMap<>(line.labels().all());
      boolean isWithout = aggregation.grouping().map(Grouping::isWithout).orElse(true);
      if (isWithout) {
        unwrap.ifPresent(label -> labels.remove(label.label()));
      }
      aggregation
          .grouping()
          .ifPresent(by ->
              labels
                  .keySet()
                  .removeIf(name ->
                      by.labels().contains(name) == by.isWithout()
                          && (isWithout || !name.startsWith("__error"))));
      groups.computeIfAbsent(labels, key -> new ArrayList<>()).add(line);
    }
    Map<Map<String, String>, Double> results = new HashMap<>();
    groups.forEach(
        (labels, group) -> results.put(labels, value(aggregation, unwrap.isPresent(), group, end)));
    return results;
  }

  private static double value(
      RangeAggregation aggregation,
      boolean isUnwrapped,
      List<PlainPipeline.Result> group,
      long end) {
    double seconds = aggregation.rangeNanos() / 1e9;
    List<Double> values = group.stream().map(PlainPipeline.Result::value).toList();
    double bytes = group.stream().mapToDouble(line -> line.text().getBytes(UTF_8).length).sum();
    return switch (aggregation.operation()) {
      case COUNT_OVER_TIME -> group.size();
      case RATE -> (isUnwrapped ? combined(values, "sum") : group.size()) / seconds;
      case BYTES_OVER_TIME -> bytes;
      case BYTES_RATE -> bytes / seconds;
      case SUM_OVER_TIME -> combined(values, "sum");
      case AVG_OVER_TIME -> combined(values, "avg");
      case MIN_OVER_TIME -> combined(values, "min");
      case MAX_OVER_TIME -> combined(values, "max");
      case STDVAR_OVER_TIME -> combined(values, "stdvar");
      case STDDEV_OVER_TIME -> combined(values, "stddev");
      case FIRST_OVER_TIME -> values.getFirst();
      case LAST_OVER_TIME -> values.getLast();
      case QUANTILE_OVER_TIME -> {
        List<Double> sorted = values.stream().sorted().toList();
        double rank = aggregation.parameter().orElseThrow() * (sorted.size() - 1);
        double lower = sorted.get((int) Math.floor(rank));
        yield lower + (sorted.get((int) Math.ceil(rank)) - lower) * (rank - Math.floor(rank));
      }
      case RATE_COUNTER -> counterRate(group, end, aggregation.rangeNanos());
      case ABSENT_OVER_TIME -> throw new IllegalArgumentException("" + aggregation);
    };
  }

  private static double counterRate(List<PlainPipeline.Result> group, long end, long range) {
    double rise = 0;
    for (int i = 1; i < group.size(); i++) {
      double before = group.get(i - 1).value();
      double now = group.get(i).value();
      rise += now < before ? now : now - before;
    }
    long first = group.getFirst().unixNanos();
    long last = group.getLast().unixNanos();
    if (first == last) {
      return rise / range * 1e9;
    }
    double apart = (double) (last - first) / (group.size() - 1);
    double before = first - (end - range) >= 1.1 * apart ? apart / 2 : first - (end - range);
    double after = end - last >= 1.1 * apart ? apart / 2 : end - last;
    if (rise > 0) {
      before = Math.min(before, (last - first) * group.getFirst().value() / rise);
    }
    return rise * (1 + (before + after) / (last - first)) / range * 1e9;
  }

  private Map<Map<String, String>, Double> binary(MetricExpr query, Expr.Binary binary) {
    Map<Map<String, String>, Double> left = evaluate(query, binary.left());
    Map<Map<String, String>, Double> right = evaluate(query, binary.right());
    Map<Map<String, String>, Double> results = new HashMap<>();
    boolean isNumber = binary.right().type() == ExprType.SCALAR;
    left.forEach((labels, value) -> {
      Double other = isNumber ? right.get(Map.of()) : right.get(labels);
      Double result = calculated(binary, value, other);
      if (result != null) {
        results.put(labels, result);
      }
    });
    if (binary.operator() == BinaryOperator.OR) {
      right.forEach(results::putIfAbsent);
    }
    return results;
  }

  /** Null if the series is dropped. */
  private static Double calculated(Expr.Binary binary, double left, Double right) {
    return switch (binary.operator()) {
      case AND -> right == null ? null : left;
      case OR -> left;
      case UNLESS -> right == null ? left : null;
      case ADD -> right == null ? null : left + right;
      case MULTIPLY -> right == null ? null : left * right;
      case GREATER -> {
        if (right == null || (left <= right && !binary.isBool())) {
          yield null;
        }
        yield binary.isBool() ? (left > right ? 1.0 : 0.0) : left;
      }
      default -> throw new IllegalArgumentException("" + binary.operator());
    };
  }
}
