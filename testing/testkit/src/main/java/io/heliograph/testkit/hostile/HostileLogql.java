package io.heliograph.testkit.hostile;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Expensive LogQL queries over all log lines. */
final class HostileLogql {

  private final SplittableRandom random;

  HostileLogql(SplittableRandom random) {
    this.random = random;
  }

  /** Returns one request of each kind. */
  List<Supplier<HostileRequest>> kinds() {
    String expression = HostileRequest.quoted(HostileExpressions.any(random));
    return List.of(
        () -> range("regex", "{} |~ " + expression),
        () -> range("regex of a label", "{service_name=~" + expression + "}"),
        () -> range("regexes", "{}" + (" |~ " + expression).repeat(50)),
        () -> range("nothing is found", "{} |= \"no line has this text\""),
        () -> range("groups", "sum by (trace_id, span_id) (count_over_time({} | json [100d]))"),
        () -> range("quantiles", "quantile_over_time(0.99, {} | json | unwrap code [100d])"),
        () -> range("series of every line", "rate({} | pattern \"<a> <b> <c>\" [100d])"),
        () -> range("captures", "{} | regexp \"(?P<a>.*)(?P<b>.*)(?P<c>.*)(?P<d>.*)\""),
        () ->
            range(
                "line that grows", "{}" + " | line_format \"{{__line__}}{{__line__}}\"".repeat(60)),
        () -> range("text that repeats", "{} | line_format \"{{ repeat 1000000000 __line__ }}\""),
        () -> range("stages", "{}" + " | json | logfmt | drop a".repeat(4_000)),
        () -> range("million stages", "{}" + " |= \"a\"".repeat(1_000_000)),
        () -> range("conditions", "{} | a=\"1\"" + " or a=\"2\"".repeat(10_000)),
        () -> range("sums of sums", "sum(".repeat(1_000) + "rate({}[1d])" + ")".repeat(1_000)),
        () ->
            HostileRequest.get(
                "loki: milliseconds", "/loki/loki/api/v1/index/volume_range?step=1ms"),
        () ->
            HostileRequest.get("loki: patterns", "/loki/loki/api/v1/patterns?query=%7B%7D&start=1"),
        () ->
            HostileRequest.get(
                "loki: fields",
                "/loki/loki/api/v1/detected_fields?query=%7B%7D&start=1&limit=99999"));
  }

  private static HostileRequest range(String name, String query) {
    return HostileRequest.form(
        "logql: " + name,
        "/loki/loki/api/v1/query_range",
        "query",
        query,
        "&start=1&limit=10000&step=100h&end=" + HostileRequests.now());
  }
}
