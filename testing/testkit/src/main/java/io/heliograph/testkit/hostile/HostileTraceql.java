package io.heliograph.testkit.hostile;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Expensive TraceQL queries over all spans. */
final class HostileTraceql {

  private final SplittableRandom random;

  HostileTraceql(SplittableRandom random) {
    this.random = random;
  }

  /** Returns one request of each kind. */
  List<Supplier<HostileRequest>> kinds() {
    String expression = HostileRequest.quoted(HostileExpressions.any(random));
    return List.of(
        () -> search("regex", "{ name =~ " + expression + " }"),
        () ->
            search(
                "regexes",
                "{ name =~ " + expression + (" || name =~ " + expression).repeat(50) + " }"),
        () -> search("families", "{}" + " >> {}".repeat(90)),
        () -> search("no families", "{}" + " !>> {}".repeat(30)),
        () -> search("siblings", "{} ~ {} ~ {} ~ {}"),
        () -> search("parentheses", "(".repeat(50_000) + "{}" + ")".repeat(50_000)),
        () -> search("conditions", "{ name = \"a\"" + " || name = \"b\"".repeat(100_000) + " }"),
        () -> search("nothing is found", "{ .none = 1 && duration > 1h }"),
        () -> search("groups", "{} | by(span:id) | by(trace:id) | count() > 0"),
        () -> metrics("series of every span", "{} | rate() by (span:id, trace:id)"),
        () ->
            metrics(
                "quantiles", "{} | quantile_over_time(duration, .5, .9, .99) by (name, span:id)"),
        () -> metrics("compare", "{} | compare({ status = error }, 1000)"),
        () ->
            HostileRequest.get(
                "tempo: limit", "/tempo/api/search?q=%7B%7D&limit=4294967295&spss=1000"),
        () ->
            HostileRequest.get(
                "tempo: values", "/tempo/api/v2/search/tag/span:id/values?limit=99999999"),
        () ->
            HostileRequest.get(
                "jaeger: depth", "/jaeger/api/traces?service=a&limit=10000&lookback=9999d"),
        () ->
            HostileRequest.get(
                "zipkin: all", "/zipkin/api/v2/traces?limit=1000000&lookback=999999999999"),
        () ->
            HostileRequest.get(
                "zipkin: links",
                "/zipkin/api/v2/dependencies?endTs="
                    + 1_000L * HostileRequests.now()
                    + "&lookback=999999999999"));
  }

  private static HostileRequest search(String name, String query) {
    return HostileRequest.call(
        "traceql: " + name,
        "TraceService/SearchTraces",
        "{\"query\":" + HostileRequest.quoted(query) + ",\"limit\":1000,\"spansPerSpanset\":1000}");
  }

  private static HostileRequest metrics(String name, String query) {
    long now = HostileRequests.now();
    return HostileRequest.call(
        "traceql: " + name,
        "TraceService/QueryTraceMetrics",
        "{\"query\":%s,\"range\":{\"startUnixNano\":\"%d000000000\",\"endUnixNano\":\"%d000000000\"},"
                .formatted(HostileRequest.quoted(query), now - 864_000, now)
            + "\"stepNanos\":\"80000000000\",\"exemplars\":100}");
  }
}
