package io.heliograph.gateway;

import java.util.List;
import java.util.SplittableRandom;

/** Expressions that use most of the language, over the metrics of {@link RandomMetrics}. */
final class RandomPromql {

  private static final List<String> RANGES = List.of("1m", "2m", "5m", "10m", "17m");
  private static final List<String> LABELS = List.of("core", "venue", "instance");

  private final SplittableRandom random;

  RandomPromql(long seed) {
    random = new SplittableRandom(seed);
  }

  private String any(List<String> of) {
    return of.get(random.nextInt(of.size()));
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  /** An expression whose value is a vector. */
  String vector(int depth) {
    if (depth == 0) {
      return chance(60) ? overRange() : selector(any(List.of("orders_total", "depth")));
    }
    return switch (random.nextInt(9)) {
      case 0, 1 -> aggregation(depth);
      case 2, 3 -> overRange();
      case 4 -> operation(depth);
      case 5 -> function(depth);
      case 6 -> histogram();
      case 7 -> "(" + vector(depth - 1) + ")[" + any(RANGES) + ":30s]";
      default -> vector(depth - 1);
    };
  }

  /** A vector: a subquery that was chosen is put into a function. */
  String query() {
    String expression = vector(2);
    return expression.endsWith(":30s]")
        ? any(List.of("max_over_time", "avg_over_time", "last_over_time", "count_over_time"))
            + "("
            + expression
            + ")"
        : expression;
  }

  private String selector(String name) {
    return name
        + (chance(50)
            ? ""
            : any(
                List.of(
                    "{core=\"1\"}",
                    "{core!=\"2\"}",
                    "{core=~\"0|2\"}",
                    "{venue=~\"x.+\"}",
                    "{venue!~\"xetra|none\"}",
                    "{job=\"gateway\"}",
                    "{venue=\"\"}")))
        + (chance(15) ? " offset " + any(RANGES) : "");
  }

  private String overRange() {
    String name = any(List.of("orders_total", "depth"));
    String selector = selector(name);
    int offset = selector.indexOf(" offset");
    String ranged =
        offset < 0
            ? selector + "[" + any(RANGES) + "]"
            : selector.substring(0, offset) + "[" + any(RANGES) + "]" + selector.substring(offset);
    return switch (random.nextInt(4)) {
      case 0 -> any(List.of("rate", "increase", "irate")) + "(" + ranged + ")";
      case 1 -> "quantile_over_time(0." + random.nextInt(1, 10) + ", " + ranged + ")";
      case 2 -> "predict_linear(" + ranged + ", 600)";
      default ->
          any(
                  List.of(
                      "sum_over_time",
                      "avg_over_time",
                      "min_over_time",
                      "max_over_time",
                      "count_over_time",
                      "last_over_time",
                      "first_over_time",
                      "stddev_over_time",
                      "stdvar_over_time",
                      "present_over_time",
                      "changes",
                      "resets",
                      "delta",
                      "idelta",
                      "deriv",
                      "mad_over_time",
                      "ts_of_max_over_time"))
              + "("
              + ranged
              + ")";
    };
  }

  private String aggregation(int depth) {
    String grouping = chance(30) ? "" : (chance(50) ? " by (" : " without (") + any(LABELS) + ") ";
    String inner = "(" + plain(depth - 1) + ")";
    return switch (random.nextInt(6)) {
      // These values rarely tie; ties would make the top series ambiguous.
      case 0 -> "topk" + grouping + "(2, avg_over_time(depth[" + any(RANGES) + "]))";
      case 1 -> "quantile" + grouping + "(0.7, " + inner + ")";
      default ->
          any(List.of("sum", "avg", "min", "max", "count", "group", "stddev", "stdvar"))
              + grouping
              + inner;
    };
  }

  /** A vector that is no subquery. */
  private String plain(int depth) {
    String expression = vector(depth);
    return expression.endsWith(":30s]") ? "sum_over_time(" + expression + ")" : expression;
  }

  private String operation(int depth) {
    String left = "(" + plain(depth - 1) + ")";
    if (chance(40)) {
      String operator = any(List.of("+", "-", "*", "/", "%", "^", ">", "<=", "== bool", "> bool"));
      return left + " " + operator + " " + random.nextInt(1, 5);
    }
    String right = "(" + plain(depth - 1) + ")";
    String matching =
        any(
            List.of(
                "",
                "",
                " on (core, venue, instance)",
                " ignoring (venue)",
                " on (core) group_left ()"));
    if (chance(30)) {
      String operator = any(List.of("and", "or", "unless"));
      return left + " " + operator + matching.replace(" group_left ()", "") + " " + right;
    }
    if (chance(30)) {
      // With delayed name removal, Prometheus gives calculated values their metric's name again.
      return selector("depth") + " " + any(List.of(">", "!=")) + matching + " " + right;
    }
    return left + " " + any(List.of("+", "-", "*", "/", ">= bool")) + matching + " " + right;
  }

  private String function(int depth) {
    String inner = plain(depth - 1);
    return switch (random.nextInt(5)) {
      case 0 -> "clamp(" + inner + ", 1, 50)";
      case 1 -> "round(" + inner + ", 0.5)";
      case 2 -> "label_replace(" + inner + ", \"to\", \"$1-x\", \"core\", \"(.*)\")";
      case 3 -> "absent(" + inner + ")";
      default ->
          any(List.of("abs", "ceil", "floor", "sqrt", "ln", "exp", "sgn", "timestamp", "-"))
              + "("
              + inner
              + ")";
    };
  }

  private String histogram() {
    String range = any(RANGES);
    return switch (random.nextInt(5)) {
      case 0 ->
          "histogram_quantile(0.9, sum by (le, core) (rate(wait_seconds_bucket[" + range + "])))";
      case 1 -> "histogram_quantile(0.5, rate(latency_seconds[" + range + "]))";
      case 2 -> "histogram_fraction(0, 0.2, increase(latency_seconds[" + range + "]))";
      case 3 -> "rate(wait_seconds_sum[" + range + "]) / rate(wait_seconds_count[" + range + "])";
      default ->
          any(List.of("histogram_count", "histogram_sum", "histogram_avg", "histogram_stddev"))
              + "(sum(rate(latency_seconds["
              + range
              + "])))";
    };
  }
}
