package io.heliograph.server.simulation;

import static io.heliograph.server.TestJson.JSON;
import static java.util.stream.Collectors.toCollection;

import com.google.common.collect.Streams;
import io.heliograph.alerting.delivery.TrackingReceiver;
import io.heliograph.server.simulation.KnownTraffic.Requests;
import io.heliograph.server.simulation.KnownTraffic.Sender;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;

/**
 * The rules and SLOs of one tenant, and their webhook. Each query has two rules. If 31 requests
 * fail, the threshold 30.5 must notify, and 31.5 must never do so: one request that is missed or
 * counted twice fails the test. Confined to one thread.
 */
final class KnownAlerts implements AutoCloseable {

  private static final double TARGET_PERCENT = 99;
  private static final List<String> OF_ONE_MINUTE = List.of("traceql-below", "logql-below");

  /** The test awaits an evaluation each minute, and a rule can be pausing in the first. */
  private static final Duration DELAY_MAX = Duration.ofMinutes(3);

  private final World world;
  private final String tenant;
  private final KnownTraffic truth;
  private final TrackingReceiver webhook;

  /** The alerts whose thresholds the truth crosses. */
  private final Set<String> crossed = new TreeSet<>();

  private int ruleCount;

  KnownAlerts(World world, String tenant, KnownTraffic truth) throws IOException {
    this.world = world;
    this.tenant = tenant;
    this.truth = truth;
    webhook = new TrackingReceiver(world.clock::millis);
  }

  /** Saves the receiver, the rules on counts, and two SLOs without alerts. */
  void saveRules() {
    put(
        "alert-receiver",
        "webhook",
        "{'type': 'TYPE_WEBHOOK', 'url': '%s'}".formatted(webhook.url()));
    saveSlo("availability", 0, "'alertsPaused': true");
    saveSlo("latency", KnownFigures.SAVED_MILLIS, "'alertsPaused': true");
    long failed = truth.count(Requests::failsInLedger);
    String calls = "traces_spanmetrics_calls_total{span_name=`%s`%s}";
    savePair(
        "promql",
        "sum(increase(%s[1h]))"
            .formatted(calls.formatted("Post", ", status_code=`STATUS_CODE_ERROR`")),
        failed);
    savePair("traceql", "{ name = `Post` && status = error } | count_over_time()", failed);
    savePair(
        "logql", "sum(count_over_time({service_name=`ledger`} |= `rolled back` [1m]))", failed);
    // A backlog has several minutes of requests, but is no burst.
    saveRule(
        "promql-burst",
        "promql",
        "sum(increase(%s[1m]))".formatted(calls.formatted("POST /orders", "")),
        (double) busiestMinute());
    saveRule(
        "traceql-burst",
        "traceql",
        "{ name = `POST /orders` } | count_over_time()",
        (double) busiestMinute());
  }

  /**
   * Saves SLOs with alerts on each side of their burn rates. A ratio can be higher while requests
   * are still to arrive, so call this after the last export.
   */
  void saveBurnRateAlerts() {
    saveSloPair("errors", 0, Requests::failsInLedger);
    saveSloPair("slow", KnownFigures.SAVED_MILLIS, one -> one.millis() > KnownFigures.SAVED_MILLIS);
  }

  /** Waits until each rule on a count has been evaluated at a time or later. */
  void awaitEvaluations(Instant time) {
    Waits.until(
        "an evaluation of each rule of " + tenant, () -> countEvaluatedSince(time) == ruleCount);
  }

  /**
   * Whether the SLOs' rules have been evaluated, each due alert has reached the webhook, and those
   * on the last minute have resolved there.
   */
  boolean isSettled() {
    return notified().containsAll(crossed)
        && Collections.disjoint(webhook.firing(), OF_ONE_MINUTE)
        && countEvaluatedSince(truth.start) == ruleCount;
  }

  void check(Exports exports, SoftAssertions softly) {
    Instant complete = exports.arrivalOf(truth::isOfOutage);
    for (String language : List.of("promql", "traceql", "logql")) {
      // The count needs the ledger's own items. A root's weight or a proxy's span may come later.
      Instant crossedAt =
          exports.arrivalOf(one ->
              truth.isOfOutage(one)
                  && one.sender() == Sender.LEDGER
                  && (one.item() instanceof LogRecord) == language.equals("logql"));
      checkTimes(language + "-below", crossedAt, complete.plus(DELAY_MAX), softly);
    }
    softly.assertThat(notified()).as("%s: alerts that notified", tenant).isEqualTo(crossed);
    softly
        .assertThat(webhook.firing())
        .as("%s: alerts that still fire", tenant)
        .doesNotContainAnyElementsOf(OF_ONE_MINUTE);
  }

  private void checkTimes(String rule, Instant earliest, Instant latest, SoftAssertions softly) {
    List<Firing> sent = firings().filter(one -> one.rule.equals(rule)).toList();
    softly
        .assertThat(sent)
        .as("%s: notifications of %s, which is due at %s", tenant, rule, earliest)
        .noneMatch(one -> one.sentAt.isBefore(earliest));
    softly
        .assertThat(sent.stream().map(Firing::startsAt).distinct())
        .as("%s: the one start of %s, by %s", tenant, rule, latest)
        .hasSize(1)
        .noneMatch(latest::isBefore);
  }

  private record Firing(String rule, Instant startsAt, Instant sentAt) {}

  private Stream<Firing> firings() {
    return webhook.requests().stream()
        .flatMap(request ->
            Streams.stream(JSON.readTree(request.body()).path("alerts"))
                .filter(alert -> alert.path("status").asString().equals("firing"))
                .map(alert ->
                    new Firing(
                        alert.at("/labels/alertname").asString(),
                        Instant.parse(alert.path("startsAt").asString()),
                        Instant.ofEpochMilli(request.unixMillis()))));
  }

  private Set<String> notified() {
    return firings()
        .map(Firing::rule)
        // A skip of the clock can raise a built-in alert.
        .filter(name -> !name.startsWith("Heliograph"))
        .collect(toCollection(TreeSet::new));
  }

  private long countEvaluatedSince(Instant time) {
    try {
      String body = world.client(tenant).get("/prometheus/api/v1/rules").body();
      return Streams.stream(JSON.readTree(body).at("/data/groups"))
          .flatMap(group -> Streams.stream(group.path("rules")))
          .filter(rule -> !Instant.parse(rule.path("lastEvaluation").asString()).isBefore(time))
          .count();
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException("cannot list the rules", e);
    }
  }

  /** At least the requests of any minute, whatever the offset of a rule's windows. */
  private long busiestMinute() {
    return IntStream.range(0, KnownTraffic.MINUTES * 60)
        .mapToObj(truth.start::plusSeconds)
        .mapToLong(from -> truth.count(from, from.plusSeconds(61), _ -> true))
        .max()
        .orElseThrow();
  }

  private void savePair(String language, String expression, long count) {
    saveRule(language + "-below", language, expression, count - 0.5);
    saveRule(language + "-above", language, expression, count + 0.5);
    crossed.add(language + "-below");
  }

  private void saveRule(String name, String language, String expression, double threshold) {
    ruleCount++;
    put(
        "alert-rule",
        name,
        """
        {'title': '%1$s', 'language': '%2$s', 'expression': '%3$s', 'intervalNanos': '3000000000', \
        'threshold': {'side': 'SIDE_ABOVE', 'value': %4$s}, 'annotations': {'summary': '%1$s'}}\
        """
            .formatted(name, language, expression, threshold));
  }

  private void saveSloPair(String name, int millis, Predicate<Requests> isBad) {
    double allowed = truth.count(_ -> true) * (100 - TARGET_PERCENT) / 100;
    String alerts = "'alerts': [{'burnRate': %s, 'longWindow': '2h', 'shortWindow': '1h'}]";
    saveSlo(name + "-below", millis, alerts.formatted((truth.count(isBad) - 0.5) / allowed));
    saveSlo(name + "-above", millis, alerts.formatted((truth.count(isBad) + 0.5) / allowed));
    ruleCount += 2;
    crossed.add("SLO: " + name + "-below");
  }

  private void saveSlo(String name, int millis, String alerts) {
    put(
        "slo",
        name,
        """
        {'title': '%s', 'service': 'ledger', 'requests': {'latencyThresholdNanos': '%d'}, \
        'targetPercent': %s, %s}\
        """
            .formatted(name, Duration.ofMillis(millis).toNanos(), TARGET_PERCENT, alerts));
  }

  /**
   * @param json with single quotes
   */
  private void put(String kind, String name, String json) {
    var _ =
        world
            .client(tenant)
            .call(
                "DocumentService/PutDocument",
                "key {kind: '%s' name: '%s'} json: '%s'",
                kind,
                name,
                json.replace('\'', '"'));
  }

  @Override
  public void close() {
    webhook.close();
  }
}
