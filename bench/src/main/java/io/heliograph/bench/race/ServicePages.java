package io.heliograph.bench.race;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The requests that the UI sends for its overview pages. Immutable. */
public record ServicePages(String api, SecondRange range) {

  private static final long NANOS = 1_000_000_000;
  private static final int SPARKLINE_STEPS = 60;

  /**
   * The most costly database in otlpload's spans to analyze: nearly every call has its own text.
   */
  public static final String DATABASE = "redis-trading.data.svc.cluster.local";

  private static final String QUEUE = "executions";

  private static final String GET_CHANGES = "CorrelationService/GetChanges";

  /** The services that have an availability SLO of the same name. */
  static final List<String> SLO_SERVICES = List.of("api-gateway", "web-bff", "portfolio");

  /** Host metrics cover only the end of a longer range. */
  static final long HOST_SECONDS = 3_600;

  private static final int ERROR_CHART_STEPS = 90;

  private static final List<String> ANALYSES =
      List.of("count_over_time()", "quantile_over_time(duration, .99)");

  /** The request for the Errors page. */
  HttpQuery errors() {
    return call("ErrorService/ListErrorGroups", range, "\"limit\": 0");
  }

  /** The request for the page of one error group. */
  HttpQuery errorGroup(String id) {
    String fields = "\"id\": \"%s\", \"steps\": %d".formatted(id, ERROR_CHART_STEPS);
    return call("ErrorService/GetErrorGroup", range, fields);
  }

  /** The requests of each page, by its name. */
  Map<String, List<HttpQuery>> requests() {
    SecondRange before = new SecondRange(range.first() - range.length(), range.first());
    long step =
        LongStream.of(10, 30, 60, 300, 900, 3_600)
            .filter(seconds -> range.length() / seconds <= SPARKLINE_STEPS)
            .findFirst()
            .orElse(21_600);
    SecondRange aligned = new SecondRange(range.first() - range.first() % step, range.last());
    HttpQuery totals = services(range, 0);
    HttpQuery sparklines = services(aligned, step);
    HttpQuery baseline = services(before, 0);
    HttpQuery graph = call("TraceService/GetServiceGraph", range, "\"withNodes\": true");
    // Home's root cause loads after the page; `bench root-cause --speed` measures it.
    String healthy = "\"healthyBaseline\": true, \"withoutRootCause\": true";
    String withoutTraces = ", \"withoutTraces\": true";
    String onlySpans = ", \"withoutLogs\": true, \"withoutMetrics\": true";
    HttpQuery changes = call(GET_CHANGES, range, healthy + withoutTraces);
    HttpQuery degraded = call(GET_CHANGES, range, healthy + withoutTraces + onlySpans);
    Map<String, List<HttpQuery>> pages = new LinkedHashMap<>();
    pages.put("Home", List.of(totals, sparklines, baseline, degraded, changes));
    pages.put("Home's trace lists", List.of(call(GET_CHANGES, range, "\"onlyTraces\": true")));
    pages.put("Services", List.of(totals, sparklines, baseline, degraded, graph));
    pages.put("map", List.of(totals, graph));
    pages.put(
        "Dependencies", List.of(call("DependencyService/ListDependencies", range, "\"limit\": 0")));
    pages.put("database", dependency(DATABASE, step, "GetDependency"));
    pages.put("queue", dependency(QUEUE, step, "GetDependency", "GetQueueDelay"));
    SecondRange lastHour = new SecondRange(range.last() - HOST_SECONDS, range.last());
    pages.put("Hosts", List.of(call("HostService/ListHosts", lastHour, "\"limit\": 0")));
    pages.put("host", List.of(call("HostService/GetHost", lastHour, "\"name\": \"host-1\"")));
    pages.put("SLOs", List.of(new HttpQuery(api + "/SloService/ListSlos", "{}", false)));
    String slo = "{\"name\": \"" + SLO_SERVICES.getFirst() + "\"}";
    pages.put("SLO", List.of(new HttpQuery(api + "/SloService/GetSlo", slo, false)));
    pages.put("Analyze", ANALYSES.stream().map(this::analysis).toList());
    pages.put("Errors", List.of(errors()));
    return pages;
  }

  /** A column of the Analyze page's table: all spans by service and name. */
  private HttpQuery analysis(String function) {
    String query = "{} | " + function + " by (resource.service.name, name)";
    return call("TraceService/QueryTraceMetrics", range, "\"query\": \"" + query + "\"");
  }

  /** Returns the request for a dependency's statements, and one with a step for each given RPC. */
  private List<HttpQuery> dependency(String name, long stepSeconds, String... stepped) {
    String fields = "\"name\": \"" + name + "\"";
    String step = ", \"stepNanos\": \"" + stepSeconds * NANOS + "\"";
    return Stream.concat(
            Stream.of(call("DependencyService/RankStatements", range, fields)),
            Stream.of(stepped).map(rpc -> call("DependencyService/" + rpc, range, fields + step)))
        .toList();
  }

  private HttpQuery services(SecondRange of, long stepSeconds) {
    String fields = "\"withMetrics\": true, \"stepNanos\": \"" + stepSeconds * NANOS + "\"";
    return call("TraceService/ListServices", of, fields);
  }

  private HttpQuery call(String method, SecondRange of, String fields) {
    String json =
        "{\"range\": {\"startUnixNano\": \"%d\", \"endUnixNano\": \"%d\"}, %s}"
            .formatted(of.first() * NANOS, of.last() * NANOS, fields);
    return new HttpQuery(api + "/" + method, json, false);
  }
}
