package io.heliograph.testkit.hostile;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** API calls with pathological filters or limits. */
final class HostileFilters {

  private static final String WORD = "{\"text\":{\"mode\":\"MODE_WORD\",\"text\":\"order\"}}";

  private final SplittableRandom random;

  HostileFilters(SplittableRandom random) {
    this.random = random;
  }

  /** Returns one request of each kind. */
  List<Supplier<HostileRequest>> kinds() {
    String expression = HostileRequest.quoted(HostileExpressions.any(random));
    String regex = "{\"text\":{\"mode\":\"MODE_REGEX\",\"text\":" + expression + "}}";
    return List.of(
        () -> logs("depth 60", "{\"not\":".repeat(60) + WORD + "}".repeat(60)),
        () -> logs("depth 50,000", "{\"not\":".repeat(50_000) + WORD + "}".repeat(50_000)),
        () ->
            logs(
                "conditions",
                "{\"anyOf\":{\"filters\":[" + (WORD + ",").repeat(999) + WORD + "]}}"),
        () ->
            logs(
                "too many",
                "{\"anyOf\":{\"filters\":[" + (WORD + ",").repeat(15_000) + WORD + "]}}"),
        () -> logs("empty ones", "{\"allOf\":{\"filters\":[" + "{},".repeat(300_000) + "{}]}}"),
        () -> logs("regex", regex),
        () ->
            logs("regexes", "{\"anyOf\":{\"filters\":[" + (regex + ",").repeat(20) + regex + "]}}"),
        () -> call("facets", "LogService/GetLogFacets", "{\"limit\":1000}"),
        () -> call("patterns", "LogService/GetLogPatterns", "{\"limit\":1000,\"buckets\":200}"),
        () -> call("words", "LogService/GetLogHistogram", words()),
        () -> call("limit", "LogService/SearchLogs", "{\"limit\":4294967295}"),
        () ->
            call(
                "records", "LogService/SearchLogs", "{\"limit\":10000,\"order\":\"ORDER_OLDEST\"}"),
        () -> call("longest", "TraceService/SearchTraces", "{\"order\":2,\"limit\":1000}"),
        () ->
            call(
                "span IDs",
                "TraceService/GetSpans",
                "{\"spanIds\":[" + "\"0\",".repeat(99_999) + "\"0\"]}"),
        () -> call("all points", "MetricService/GetSeries", "{\"limit\":10000}"),
        () -> call("series", "MetricService/ListSeries", "{\"limit\":100000}"),
        () -> call("cardinality", "MetricService/GetCardinality", "{\"limit\":10000}"),
        () -> call("arrays", "LogService/SearchLogs", "[".repeat(500_000)));
  }

  private static String words() {
    return "{\"query\":\"" + "order ".repeat(2_500) + "\"}";
  }

  private static HostileRequest logs(String name, String filter) {
    return call("filter: " + name, "LogService/GetLogHistogram", "{\"filter\":" + filter + "}");
  }

  private static HostileRequest call(String name, String method, String json) {
    return HostileRequest.call("api: " + name, method, json);
  }
}
