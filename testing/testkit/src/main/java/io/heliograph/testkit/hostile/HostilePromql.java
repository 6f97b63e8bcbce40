package io.heliograph.testkit.hostile;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Expensive PromQL expressions over all series. */
final class HostilePromql {

  private static final String ALL_SERIES = "{__name__=~\".+\"}";

  private final SplittableRandom random;

  HostilePromql(SplittableRandom random) {
    this.random = random;
  }

  /** Returns one request of each kind. */
  List<Supplier<HostileRequest>> kinds() {
    return List.of(
        () -> range("regex", "{job=~" + quoted(HostileExpressions.any(random)) + "}"),
        () -> range("all series, all time", "rate(" + ALL_SERIES + "[100y])"),
        () -> range("cross product", ALL_SERIES + " * on () group_left " + ALL_SERIES),
        () -> range("cross product, fitted", ALL_SERIES + " or " + ALL_SERIES + " + " + ALL_SERIES),
        () -> range("groups", "count by (job, instance, pod, host_name, le) (" + ALL_SERIES + ")"),
        () -> range("values as labels", "count_values(\"v\", " + ALL_SERIES + ")"),
        () -> range("all are the greatest", "topk(1000000000, " + ALL_SERIES + ")"),
        () -> range("million matchers", "{" + "job!=\"a\",".repeat(1_000_000) + "}"),
        () -> range("some matchers", "{" + "job!=\"a\",".repeat(10_000) + "}"),
        () -> range("parentheses", "(".repeat(50_000) + "1" + ")".repeat(50_000)),
        () -> range("signs", "-".repeat(50_000) + "1"),
        () -> range("sums of sums", nested("sum(", ALL_SERIES, ")")),
        () -> range("milliseconds of a century", "count_over_time(" + ALL_SERIES + "[100y:1ms])"),
        () -> range("seconds of months", "max_over_time(" + ALL_SERIES + "[90d:1s])"),
        () -> range("subqueries of subqueries", subqueries()),
        () -> range("label that doubles", doubling()),
        () -> range("operators", "1" + "+1".repeat(100_000)),
        () ->
            HostileRequest.form(
                "series by a thousand selectors",
                "/prometheus/api/v1/series",
                "match[]",
                ALL_SERIES,
                ("&match[]=" + HostileRequest.encoded(ALL_SERIES)).repeat(1_000)));
  }

  /** Builds a range query over ten days with close to the maximum number of steps. */
  private static HostileRequest range(String name, String query) {
    return HostileRequest.form(
        "promql: " + name,
        "/prometheus/api/v1/query_range",
        "query",
        query,
        "&start="
            + (HostileRequests.now() - 864_000)
            + "&end="
            + HostileRequests.now()
            + "&step=79");
  }

  private static String quoted(String expression) {
    return HostileRequest.quoted(expression);
  }

  private static String nested(String begin, String inner, String end) {
    return begin.repeat(90) + inner + end.repeat(90);
  }

  private static String subqueries() {
    return "max_over_time(".repeat(20) + ALL_SERIES + "[1d:1s])".repeat(20);
  }

  /** Returns an expression that doubles a label's length 90 times. */
  private static String doubling() {
    return "label_join(".repeat(90) + ALL_SERIES + ", \"job\", \"\", \"job\", \"job\")".repeat(90);
  }
}
