package io.heliograph.server.simulation;

import static java.util.stream.Collectors.toMap;

import com.google.common.base.Predicates;
import com.google.common.collect.Streams;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.server.simulation.KnownTraffic.Requests;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import tools.jackson.databind.JsonNode;

/** Compares each figure that counts requests with {@link KnownTraffic}. */
record KnownFigures(Client client, KnownTraffic truth, SoftAssertions softly) {

  /** The threshold of the saved latency SLO. It is no bound of a histogram bucket. */
  static final int SAVED_MILLIS = 300;

  /** A threshold that the server learns only after the requests. */
  private static final int PREVIEWED_MILLIS = 283;

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final Pattern SHARE = Pattern.compile("fails .*?in ([\\d.]+) ?% of");
  private static final Predicate<Requests> ALL = Predicates.alwaysTrue();

  void check() {
    checkService("gateway", "POST /orders", Requests::failsInGateway);
    checkService("ledger", "Post", Requests::failsInLedger);
    checkGraph();
    checkSlos();
    checkExceptions();
    checkRootCause();
  }

  private void checkService(String service, String operation, Predicate<Requests> fails) {
    JsonNode listed =
        call(
            "TraceService/ListServices",
            "%s with_metrics: true step_nanos: %d service: '%s'"
                .formatted(wholeRange(), MINUTE, service));
    for (String field : List.of("spanCount", "errorCount")) {
      compare(
          "Services, %s of %s".formatted(field, service),
          Streams.stream(listed.at("/services/0/steps"))
              .map(step -> step.path("metrics").path(field).asLong(0))
              .toList(),
          truth.perMinute(field.equals("spanCount") ? ALL : fails));
    }
    String calls =
        "traces_spanmetrics_calls_total{service=`%s`, span_kind=`SPAN_KIND_SERVER`, span_role!=`nested`"
            .formatted(service);
    checkPromql(calls + "}", ALL);
    checkPromql(calls + ", status_code=`STATUS_CODE_ERROR`}", fails);
    checkTraceql("{ name = `%s` }".formatted(operation), ALL);
    checkTraceql("{ name = `%s` && status = error }".formatted(operation), fails);
  }

  private void checkGraph() {
    compare(
        "the graph",
        Streams.stream(call("TraceService/GetServiceGraph", wholeRange()).path("calls"))
            .filter(edge -> edge.at("/to/name").asString().equals("ledger"))
            .map(edge ->
                List.of(
                    edge.at("/from/name").asString(),
                    edge.at("/metrics/spanCount").asLong(0),
                    edge.at("/metrics/errorCount").asLong(0)))
            .toList(),
        List.of(List.of("gateway", truth.count(ALL), truth.count(Requests::failsInLedger))));
    String edge = "{client=`gateway`, server=`ledger`}";
    checkPromql("traces_service_graph_request_total" + edge, ALL);
    checkPromql("traces_service_graph_request_failed_total" + edge, Requests::failsInLedger);
    // A call that was counted before its other half arrived would have a second edge.
    checkPromql("traces_service_graph_request_total{server!=`gateway`}", ALL);
  }

  private void checkSlos() {
    checkSlo("the availability SLO", slo("availability"), Requests::failsInLedger);
    checkSlo("the latency SLO", slo("latency"), one -> one.millis() > SAVED_MILLIS);
    checkSlo(
        "the preview of a latency SLO",
        call(
            "SloService/PreviewSlo",
            "slo {title: 'New' service: 'ledger' target_percent: 99 requests {latency_threshold_nanos: %d}}"
                .formatted(Duration.ofMillis(PREVIEWED_MILLIS).toNanos())),
        one -> one.millis() > PREVIEWED_MILLIS);
  }

  private JsonNode slo(String name) {
    return call("SloService/GetSlo", "name: '%s'".formatted(name));
  }

  private void checkSlo(String subject, JsonNode response, Predicate<Requests> isBad) {
    JsonNode status = response.at("/report/status");
    compare(
        subject + ": all, bad, uncertain",
        List.of(
            status.path("totalCount").asDouble(0),
            status.path("badCount").asDouble(0),
            status.path("uncertain").asBoolean(false)),
        List.of((double) truth.count(ALL), (double) truth.count(isBad), false));
  }

  private void checkExceptions() {
    JsonNode groups =
        call("ErrorService/ListErrorGroups", wholeRange() + " steps: " + KnownTraffic.MINUTES);
    compare(
        "exceptions",
        Streams.stream(groups.path("groups"))
            .collect(
                toMap(
                    group -> group.path("type").asString(),
                    group ->
                        Streams.stream(
                                group.path(group.has("weightedTrend") ? "weightedTrend" : "trend"))
                            .map(count -> Math.round(count.asDouble()))
                            .toList())),
        Map.of(
            KnownTraffic.EXCEPTION,
            truth.perMinute(Requests::failsInLedger),
            KnownTraffic.JOB_EXCEPTION,
            IntStream.range(0, KnownTraffic.MINUTES)
                .mapToObj(minute -> minute == truth.outageMinute() ? 1L : 0L)
                .toList()));
  }

  private void checkRootCause() {
    Instant from = truth.minute(truth.outageMinute());
    Instant to = truth.minute(truth.outageMinute() + 1);
    JsonNode suspect =
        call(
                "CorrelationService/FindRootCause",
                "service: 'gateway' %s %s"
                    .formatted(range("range", from, to), range("baseline", truth.start, from)))
            .at("/rootCause/suspects/0");
    compare("the root cause", suspect.path("service").asString(""), "ledger");
    String change = suspect.path("change").asString("");
    double percent =
        100.0 * truth.count(from, to, Requests::failsInLedger) / truth.count(from, to, ALL);
    softly
        .assertThat(SHARE.matcher(change).results().map(one -> Double.valueOf(one.group(1))))
        .as("%s: '%s' has the share %.2f %%, rounded", client.tenant(), change, percent)
        .hasSize(1)
        .allMatch(stated -> Math.abs(stated - percent) <= 0.5);
  }

  private void checkPromql(String selector, Predicate<Requests> isCounted) {
    checkSeries(
        "MetricService/Query",
        "sum(increase(%s[1m]))".formatted(selector),
        "start_unix_nano: %d end_unix_nano: %d"
            .formatted(
                UnixNanos.of(truth.minute(1)), UnixNanos.of(truth.minute(KnownTraffic.MINUTES))),
        isCounted);
  }

  private void checkTraceql(String filter, Predicate<Requests> isCounted) {
    checkSeries(
        "TraceService/QueryTraceMetrics", filter + " | count_over_time()", wholeRange(), isCounted);
  }

  private void checkSeries(String rpc, String query, String range, Predicate<Requests> isCounted) {
    JsonNode series =
        call(rpc, "query: '%s' %s step_nanos: %d".formatted(query, range, MINUTE)).at("/series/0");
    Double[] values = Collections.nCopies(KnownTraffic.MINUTES, 0.0).toArray(Double[]::new);
    for (int i = 0; i < series.path("values").size(); i++) {
      long sinceStart = series.path("timesUnixNano").get(i).asLong() - UnixNanos.of(truth.start);
      values[(int) (sinceStart / MINUTE) - 1] = series.path("values").get(i).asDouble();
    }
    compare(
        query,
        Stream.of(values).toList(),
        truth.perMinute(isCounted).stream().map(Long::doubleValue).toList());
  }

  /** A response must have no warning, because all data has arrived. */
  private JsonNode call(String rpc, String request) {
    JsonNode response = client.call(rpc, "%s", request);
    compare("the warnings of " + rpc, Client.warnings(response), List.of());
    return response;
  }

  private void compare(String subject, Object shown, Object expected) {
    if (!shown.equals(expected)) {
      softly.fail("%s: %s: %s (expected: %s)", client.tenant(), subject, shown, expected);
    }
  }

  private String wholeRange() {
    return range("range", truth.start, truth.minute(KnownTraffic.MINUTES));
  }

  private static String range(String field, Instant from, Instant to) {
    return "%s {start_unix_nano: %d end_unix_nano: %d}"
        .formatted(field, UnixNanos.of(from), UnixNanos.of(to));
  }
}
