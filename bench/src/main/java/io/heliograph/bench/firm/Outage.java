package io.heliograph.bench.firm;

import io.heliograph.bench.pages.Chromium;
import io.heliograph.bench.pages.PageLoads;
import io.heliograph.bench.pages.RecordedPage;
import io.heliograph.bench.pages.Recording;
import io.heliograph.bench.pages.Truth;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.result.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Fails a core service while people watch, and then kills the server. Confined to one thread. */
public record Outage(Firm firm, Chromium chromium, Verdict verdict) {
  private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(3);

  public void run(int viewers, Duration duration, Duration pageBound)
      throws IOException, InterruptedException {
    firm.report("opening the pages");
    Recording recording =
        chromium.session("all", firm.api.token()).recordPresent(firm.api.url(), List.of());
    RecordedPage memberHome = record("a member's Home", firm.memberTokens().getFirst(), "/");
    PageLoads first = PageLoads.of(recording, new Truth(0, 0));
    first.addCounts("in Chromium", verdict);
    verdict.addDetails(
        new Section(
            "First load in Chromium, before the outage",
            first.maxima("time"),
            Stream.concat(first.notes("first load").stream(), recording.notes().stream())
                .toList()));

    firm.report("the outage begins");
    double missed = firm.api.metric("rules_missed_total");
    double failed = firm.api.metric("rules_failures_total");
    double evaluated = firm.api.metric("rules_evaluations_total");
    double cpuSeconds = firm.cpuSeconds();
    Instant start = Instant.now();
    firm.load.outageStart = start;
    try (Audience audience = new Audience(firm, viewers, recording.pages(), memberHome)) {
      if (firm.holdsWithin(duration, () -> incidentSeconds(start) >= 0)) {
        String id = firm.detectedIncidents().getFirst().path("id").asString();
        audience.watch(record("the outage's incident", firm.api.token(), "/incidents/" + id));
      }
      Thread.sleep(Duration.between(Instant.now(), start.plus(duration)));
      reportPages(audience.finish(), pageBound);
    }
    verdict.add(
        "server CPU, without JIT compilation",
        (firm.cpuSeconds() - cpuSeconds)
            / (double) Duration.between(start, Instant.now()).toSeconds(),
        "cores");
    verdict.atMost(
        "missed rule evaluations", firm.api.metric("rules_missed_total") - missed, "", 0);
    verdict.atMost(
        "failed rule evaluations", firm.api.metric("rules_failures_total") - failed, "", 0);
    verdict.atLeast(
        "rule evaluations",
        firm.api.metric("rules_evaluations_total") - evaluated,
        "",
        firm.size.count(Dimension.RULES) * duration.toMinutes());
    reportAlerts(start);
    reportLimits();
    verdict.add("live heap", firm.liveHeapMegabytes(), "MB");
    try {
      restart();
      countStored();
    } catch (IOException e) {
      // The figures so far took a long time, and are still valid.
      verdict.atMost("failed after the kill: " + e.getMessage(), 1, "", 0);
    }
  }

  private RecordedPage record(String name, String token, String path)
      throws IOException, InterruptedException {
    return chromium
        .session(name, token)
        .recordOnly(firm.api.url(), List.of(new Chromium.Search(name, path)))
        .getFirst();
  }

  private double incidentSeconds(Instant start) {
    return firm.webhooks.secondsUntil(
        start, alert -> alert.name().equals("Incident") && alert.service().equals(firm.load.cause));
  }

  private void reportPages(PageLoads loads, Duration bound) {
    verdict.atLeast(
        "complete page loads within " + bound.toSeconds() + " s",
        100 * loads.shareWithin(bound),
        "%",
        95);
    loads.addCounts("in the outage", verdict);
    verdict.addDetails(
        new Section(
            "Pages in the outage",
            Stream.concat(loads.medians("median").stream(), loads.maxima("maximum").stream())
                .toList(),
            loads.notes("replayed")));
  }

  private void reportAlerts(Instant start) throws IOException, InterruptedException {
    verdict.atMost(
        "first notification of a rule",
        firm.webhooks.secondsUntil(start, alert -> alert.name().equals(FirmDocuments.OUTAGE_ALERT)),
        "s",
        90);
    verdict.atMost(
        "first notification that names the failing service", incidentSeconds(start), "s", 90);
    verdict.atLeast("active alerts", activeAlerts(), "", firm.size.count(Dimension.ALERTS));
    verdict.atLeast(
        "receivers of teams that were notified",
        (double)
            firm.webhooks
                .since(start)
                .map(Webhooks.Alert::receiver)
                .filter(name -> name.startsWith(FirmDocuments.OF_TEAM))
                .distinct()
                .count(),
        "",
        1);
    verdict.add("open incidents of anomaly detection", firm.detectedIncidents().size(), "");
  }

  private int activeAlerts() throws IOException, InterruptedException {
    return firm.api.get("/prometheus/api/v1/alerts").at("/data/alerts").size();
  }

  private void reportLimits() throws IOException, InterruptedException {
    List<Figure> used =
        firm.api
            .get("limits")
            .path("limits")
            .valueStream()
            .map(limit ->
                Figure.of(
                    "used",
                    limit.path("title").asString(),
                    100 * limit.path("used").asDouble() / limit.path("max").asDouble(),
                    "%"))
            .sorted(Comparator.comparingDouble(Figure::value).reversed())
            .limit(10)
            .toList();
    verdict.atMost("nearest limit", used.getFirst().value(), "%", 99);
    verdict.addDetails(new Section("The nearest limits", used, List.of()));
  }

  /**
   * The load retries meanwhile. The probe's alert needs data that only the new process receives.
   */
  private void restart() throws IOException, InterruptedException {
    firm.report("killing the server");
    firm.server.process().kill();
    Instant killed = Instant.now();
    firm.load.isProbeSet = true;
    firm.server.startAgain();
    DoubleSupplier seconds =
        () ->
            firm.webhooks.secondsUntil(
                killed, alert -> alert.name().equals(FirmDocuments.PROBE_ALERT));
    var _ = firm.holdsWithin(RESTART_TIMEOUT, () -> seconds.getAsDouble() >= 0);
    verdict.atMost(
        "from the kill to the notification of a new alert", seconds.getAsDouble(), "s", 60);
    // Each rule gets the time to restore its alerts.
    Thread.sleep(Duration.ofMinutes(1));
    verdict.atLeast(
        "active alerts a minute later", activeAlerts(), "", firm.size.count(Dimension.ALERTS));
    firm.stopLoad();
    firm.awaitCaughtUp();
    verdict.atMost(
        "alerts that the restart wrongly resolved",
        (double)
            firm.webhooks
                .since(killed)
                .filter(
                    alert -> alert.name().equals(FirmDocuments.OUTAGE_ALERT) && !alert.isFiring())
                .count(),
        "",
        0);
  }

  private void countStored() throws IOException, InterruptedException {
    firm.await("the stores", () -> firm.api.metric("store_lag") == 0);
    verdict.atLeast(
        "active series of the largest metric",
        firm.api.value("prometheus", "count(app_requests_total)"),
        "",
        firm.size.count(Dimension.SERIES) / 2);
    long now = Instant.now().getEpochSecond();
    JsonNode spans =
        firm.api.call(
            "TraceService/QueryTraceMetrics",
            """
            {"query": "{ resource.k8s.cluster.name != nil } | count_over_time()", "exact": true,
             "range": {"startUnixNano": "%d000000000", "endUnixNano": "%d000000000"}}\
            """
                .formatted(now - Duration.ofHours(3).toSeconds(), now + 1));
    compare("spans", firm.load.spanCount(), spans.at("/series/0/values/0").asDouble(Double.NaN));
    compare(
        "log records",
        firm.load.recordCount(),
        firm.api.value("loki/loki", "sum(count_over_time({k8s_cluster_name=`eu-1`}[3h]))"));
    compare(
        "points of one metric",
        firm.load.flagCount(),
        firm.api.value("prometheus", "sum(count_over_time(app_connection_down[3h]))"));
  }

  private void compare(String items, long acknowledged, double stored) {
    verdict.atMost(
        String.format(Locale.ROOT, "lost or duplicated, of %,d %s", acknowledged, items),
        Math.abs((double) acknowledged - stored),
        "",
        0);
  }
}
