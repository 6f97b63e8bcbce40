package io.heliograph.alerting.notification;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.delivery.AlertRequests;
import io.heliograph.alerting.delivery.DeliveryPolicy;
import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.delivery.JsonTree;
import io.heliograph.alerting.delivery.ReceiverAddress;
import io.heliograph.alerting.delivery.Secret;
import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.evaluation.GroupEvaluation;
import io.heliograph.alerting.evaluation.MemoryPorts;
import io.heliograph.alerting.evaluation.RuleAlerts;
import io.heliograph.alerting.evaluation.RulePorts;
import io.heliograph.alerting.message.UiLinks;
import io.heliograph.alerting.notification.CauseLookup.Cause;
import io.heliograph.promql.syntax.LabelMatcher;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests routes, groups, repetition and quiet hours, with two rules and a simulated clock. */
@Timeout(60)
class RouteTest {

  private static final long MINUTE = 60_000;
  private static final UnaryOperator<String> NO_SECRETS = UnaryOperator.identity();

  private static final String RULES =
      "groups: [{name: g, rules: [{alert: Down, expr: up == 0}, {alert: Hot, expr: heat > 0}]}]";

  private static final NotifierConfig CONFIG =
      new NotifierConfig(
          List.of(),
          new TreeMap<>(),
          URI.create("http://here"),
          new DeliveryPolicy(Duration.ofSeconds(30), Duration.ZERO, System::nanoTime),
          Optional.empty());

  /** Covers minutes 2 to 5 of the tests, which begin on a Thursday at 09:00 in Tokyo. */
  private static final QuietHours QUIET =
      QuietHours.of("Asia/Tokyo", List.of("thursday"), "09:02", "09:05");

  private final MemoryPorts memory = new MemoryPorts();
  private final MemoryReceipts receipts = new MemoryReceipts();
  private final Deque<RuleAlerts> evaluated = new ArrayDeque<>();
  private AlertRequests requests;
  private TenantNotifier notifier;
  private GroupEvaluation group;

  @BeforeEach
  void open() throws IOException {
    requests = new AlertRequests();
    start();
  }

  /** Simulates a server whose only state is the receipts. */
  private void start() {
    UiLinks pages = new UiLinks(CONFIG.externalUrl(), "");
    notifier = new TenantNotifier(Notifier.open(CONFIG), pages, receipts, (_, alert) -> alert);
    RulePorts ports =
        new RulePorts(
            memory.ports().series(),
            memory,
            memory.ports().watermark(),
            evaluated::add,
            memory.clock);
    group =
        new GroupEvaluation(
            MemoryPorts.groups(RULES).getFirst(), ports, MemoryPorts.SETTINGS, true);
  }

  @AfterEach
  void close() {
    notifier.close();
    requests.close();
  }

  private ReceiverAddress address(String path) {
    return ReceiverAddress.of(requests.address(path).toString(), NO_SECRETS);
  }

  private ReceiverDraft webhook(String path, Route... routes) {
    return new ReceiverDraft(new Destination.Webhook(address(path)), List.of(routes), false);
  }

  private ReceiverDraft pagerDuty(Route route) {
    Destination pager = new Destination.PagerDuty(address("/"), new Secret("key", NO_SECRETS));
    return new ReceiverDraft(pager, List.of(route), false);
  }

  private static Route of(String job, QuietHours... quiet) {
    LabelMatcher matcher = new LabelMatcher("job", LabelMatcher.Kind.REGEX, job);
    return Route.of(List.of(matcher), List.of(), Duration.ZERO, Duration.ZERO, List.of(quiet));
  }

  private static Route grouped(String label, int waitSeconds, int repeatMinutes) {
    return Route.of(
        List.of(),
        List.of(label),
        Duration.ofSeconds(waitSeconds),
        Duration.ofMinutes(repeatMinutes),
        List.of());
  }

  private void evaluate(int... minutes) throws InterruptedException {
    for (int minute : minutes) {
      group.evaluate(minute * MINUTE);
      while (!evaluated.isEmpty()) {
        notifier.onAlerts(evaluated.remove());
        notifier.flush();
      }
      notifier.repeat(minute * MINUTE);
      notifier.flush();
    }
  }

  /** Waits for a number of requests, stops the notifier, and summarizes all that it sent. */
  private List<String> awaitNotifications(int expected) throws InterruptedException {
    List<AlertRequests.Request> all = new ArrayList<>();
    while (all.size() < expected) {
      all.add(requests.next());
    }
    notifier.close();
    while (requests.waiting() > 0) {
      all.add(requests.next());
    }
    List<String> notifications = new ArrayList<>();
    for (AlertRequests.Request request : all) {
      JsonTree body = JsonTree.read(request.body());
      notifications.add(body.has("dedup_key") ? event(body) : request.path() + " " + alerts(body));
    }
    return notifications;
  }

  private static String event(JsonTree body) {
    return body.text("event_action") + " " + body.text("dedup_key");
  }

  private static List<String> alerts(JsonTree body) {
    return body.list("alerts").stream()
        .map(alert ->
            (alert.text("status").equals("firing") ? "+" : "-")
                + alert.text("labels.alertname")
                + ":"
                + alert.text("labels.job"))
        .sorted()
        .toList();
  }

  @Test
  void alert_goesToMatchingRoutes_otherwiseToTheFallback() throws Exception {
    List.of("a", "b", "c").forEach(job -> memory.put("up{job=\"" + job + "\"} 0 0"));
    notifier.use(
        Map.of(
            "a", webhook("/a", of("a")),
            "ab", webhook("/ab", of("b"), of("a|b")),
            "all", webhook("/all"),
            "rest", new ReceiverDraft(new Destination.Webhook(address("/rest")), List.of(), true)));
    evaluate(1);
    assertThat(awaitNotifications(4))
        .containsExactlyInAnyOrder(
            "/a [+Down:a]",
            "/ab [+Down:a, +Down:b]",
            "/all [+Down:a, +Down:b, +Down:c]",
            "/rest [+Down:c]");
  }

  @Test
  void group_spansRules_waitsForMore_andIsRepeated() throws Exception {
    memory.put("up{job=\"a\"} 0x10");
    memory.put("heat{job=\"a\"} 0 0 1x10");
    memory.put("heat{job=\"b\"} 0 0 1 1 1 1 0 0 0 0");
    memory.put("heat{job=\"blip\"} 0 0 0 1 0 0 0 0 0 0");
    notifier.use(Map.of("r", webhook("/", grouped("job", 90, 5))));
    evaluate(1, 2, 3, 4, 5, 6, 7, 8, 9);
    assertThat(awaitNotifications(4))
        .containsExactly("/ [+Down:a, +Hot:a]", "/ [+Hot:b]", "/ [+Down:a, +Hot:a]", "/ [-Hot:b]");
  }

  @Test
  void quietHours_muteAll_andNotifyOfFiringAlertsWhenTheyEnd() throws Exception {
    memory.put("up{job=\"before\"} 0 0 0 1 1 1");
    memory.put("up{job=\"within\"} 1 1 0 1 1 1");
    memory.put("up{job=\"lasting\"} 1 1 1 0 0 0");
    notifier.use(Map.of("r", webhook("/", of(".+", QUIET), of(".+"))));
    evaluate(1, 2, 3, 4);
    notifier.repeat(5 * MINUTE - 1);
    notifier.repeat(5 * MINUTE);
    assertThat(awaitNotifications(2))
        .containsExactly("/ [+Down:before]", "/ [+Down:lasting, -Down:before]");
  }

  @Test
  void incidentResolution_isSentAfterAQuietWeekend() throws Exception {
    QuietHours weekend = QuietHours.of("UTC", List.of("friday", "saturday", "sunday"), "", "");
    notifier.use(Map.of("r", webhook("/", of(".*", weekend))));
    long day = Duration.ofDays(1).toMillis();
    notifier.follow(new IncidentNotice("i", "s", "warning", "", "", "", MINUTE, 0, "", ""), MINUTE);
    notifier.flush();
    notifier.follow(new IncidentNotice("i", "s", "warning", "", "", "", MINUTE, day, "", ""), day);
    List.of(2, 3, 4).forEach(days -> notifier.repeat(days * day));
    assertThat(awaitNotifications(2)).containsExactly("/ [+Incident:]", "/ [-Incident:]");
  }

  @ParameterizedTest
  @CsvSource({
    "2026-03-27T20:59:59Z, false", // Friday, 21:59:59
    "2026-03-27T21:00:00Z, true",
    "2026-03-28T05:59:59Z, true",
    "2026-03-28T06:00:00Z, false",
    "2026-03-29T04:59:59Z, true", // Sunday, 06:59:59 of summer time
    "2026-03-29T05:00:00Z, false",
    "2026-03-29T21:00:00Z, false",
    "2026-03-27T03:00:00Z, false" // Friday morning is Thursday's night
  })
  void quietHours_spanMidnight_inTheirTimeZone(Instant time, boolean isQuiet) {
    QuietHours nights =
        QuietHours.of("Europe/Berlin", List.of("friday", "Saturday"), "22:00", "07:00");
    assertThat(nights.covers(time.toEpochMilli())).isEqualTo(isQuiet);
  }

  @Test
  void pagerDuty_isResolvedUnderTheKeyOfItsTrigger_afterARestartWithOtherRoutes() throws Exception {
    memory.put("up{job=\"a\"} 0 0 1 1");
    notifier.use(Map.of("r", pagerDuty(grouped("job", 0, 0))));
    evaluate(1);
    List<String> before = awaitNotifications(1);
    assertThat(before).singleElement().asString().startsWith("trigger ");

    start();
    notifier.use(Map.of("r", pagerDuty(of("other"))));
    evaluate(2, 3);
    assertThat(awaitNotifications(1))
        .containsExactly(before.getFirst().replace("trigger", "resolve"));
  }

  @Test
  void pagerDuty_staysOpenWhileASilencedAlertOfTheGroupFires_andIsResolvedInTheSilence()
      throws Exception {
    memory.put("up{job=\"a\"} 0 0 1 1");
    memory.put("up{job=\"b\"} 0 0 0 1");
    notifier.use(Map.of("r", pagerDuty(of(".+"))));
    evaluate(1);
    LabelMatcher silenced = new LabelMatcher("job", LabelMatcher.Kind.EQUAL, "b");
    notifier.silence(List.of(Silence.of("s", List.of(silenced), 0, 9 * MINUTE)));
    evaluate(2, 3);
    assertThat(awaitNotifications(2))
        .map(event -> event.split(" ")[0])
        .containsExactly("trigger", "resolve");
  }

  @Test
  void pagerDuty_isOpenAgain_ifANewServerResolvedAGroupBeforeItKnewAllItsRules() throws Exception {
    memory.put("up{job=\"a\"} 0 0 1 1");
    memory.put("heat{job=\"a\"} 0 1 1 1");
    notifier.use(Map.of("r", pagerDuty(grouped("job", 0, 0))));
    evaluate(1);
    String trigger = awaitNotifications(2).getLast();

    start();
    notifier.use(Map.of("r", pagerDuty(grouped("job", 0, 0))));
    evaluate(2, 3);
    assertThat(awaitNotifications(2))
        .containsExactly(trigger.replace("trigger", "resolve"), trigger);
  }

  /** Evaluates the rules while each notification of a firing alert waits for its root cause. */
  private void evaluateWithoutCauses(int... minutes) throws InterruptedException {
    notifier.explainWith(
        new CauseLookup() {
          @Override
          public Cause ofIncident(String id) {
            return Cause.UNKNOWN;
          }

          @Override
          public Cause ofAlert(RuleAlerts alerts, Alert alert) {
            return new Cause(true, "");
          }
        });
    evaluate(minutes);
  }

  @Test
  void alertThatResolvesBeforeItIsSent_isSentAsFiringFirst() throws Exception {
    memory.put("up{job=\"a\"} 1 0 1 1");
    notifier.use(Map.of("r", webhook("/")));

    evaluateWithoutCauses(1, 2, 3);

    assertThat(awaitNotifications(1)).containsExactly("/ [+Down:a]", "/ [-Down:a]");
  }

  @Test
  void alertThatResolvesBeforeItIsSent_pagesNobodyInASilence() throws Exception {
    memory.put("up{job=\"a\"} 1 0 1 1");
    notifier.use(Map.of("r", pagerDuty(of("a"))));
    LabelMatcher silenced = new LabelMatcher("job", LabelMatcher.Kind.EQUAL, "a");
    notifier.silence(List.of(Silence.of("s", List.of(silenced), 3 * MINUTE, 9 * MINUTE)));
    receipts.epoch = 0;
    evaluate(1, 2, 3);

    receipts.epoch = 1;
    evaluate(4);

    assertThat(awaitNotifications(1)).singleElement().asString().startsWith("resolve ");
  }

  @Test
  void alertThatResolvesBeforeTheReceiversAreLoaded_isSent() throws Exception {
    memory.put("up{job=\"a\"} 1 0 1 1");
    group.evaluate(MINUTE);
    group.evaluate(2 * MINUTE);
    evaluated.forEach(notifier::onAlerts);
    evaluated.clear();

    notifier.use(Map.of("r", webhook("/")));
    evaluate(3);

    assertThat(awaitNotifications(0)).containsExactly("/ [+Down:a]", "/ [-Down:a]");
  }

  @ParameterizedTest
  @CsvSource({"3, trigger trigger resolve", "18, trigger resolve"})
  void alertThatResolvesWhileItsReceiverIsDown_pages_unlessItIsOld(int backAt, String events)
      throws Exception {
    requests.close();
    requests = new AlertRequests(503);
    AtomicLong nanos = new AtomicLong();
    startWithBackoffOfAnHour(nanos);
    memory.put("up{job=\"a\"} 1 0 1x20");
    notifier.use(Map.of("r", pagerDuty(of("a"))));
    evaluate(1, 2, backAt);

    nanos.set(Duration.ofHours(1).toNanos());
    evaluate(backAt + 1);

    assertThat(awaitNotifications(2))
        .map(event -> event.split(" ")[0])
        .containsExactly(events.split(" "));
  }

  private void startWithBackoffOfAnHour(AtomicLong nanos) {
    DeliveryPolicy patient =
        new DeliveryPolicy(Duration.ofSeconds(30), Duration.ofHours(1), nanos::get);
    NotifierConfig config =
        new NotifierConfig(
            List.of(), new TreeMap<>(), CONFIG.externalUrl(), patient, Optional.empty());
    UiLinks pages = new UiLinks(config.externalUrl(), "");
    notifier = new TenantNotifier(Notifier.open(config), pages, receipts, (_, alert) -> alert);
  }

  @Test
  void changedRoute_sendsOnlyNewlyMatchedAlerts() throws Exception {
    memory.put("up{job=\"a\"} 0x5");
    memory.put("heat{job=\"b\"} 1x5");
    notifier.use(Map.of("r", webhook("/", of("a"))));
    evaluate(1);
    notifier.use(Map.of("r", webhook("/", of("a|b"))));
    notifier.repeat(MINUTE + 1);
    assertThat(awaitNotifications(2)).containsExactly("/ [+Down:a]", "/ [+Hot:b]");
  }

  @Test
  void afterAnOutage_aNewAlertIsSentFirst_andTheBacklogFollowsInOneMessagePerGroup()
      throws Exception {
    requests.close();
    requests = new AlertRequests(503);
    AtomicLong nanos = new AtomicLong();
    startWithBackoffOfAnHour(nanos);
    notifier.use(Map.of("r", webhook("/")));

    notifier.follow(
        new IncidentNotice("old", "old", "warning", "", "", "", MINUTE, 0, "", ""), MINUTE);
    requests.next();
    notifier.flush();
    notifier.follow(
        new IncidentNotice("old", "old", "warning", "", "", "", MINUTE, 2 * MINUTE, "", ""),
        2 * MINUTE);
    notifier.follow(
        new IncidentNotice("new", "new", "warning", "", "", "", MINUTE, 0, "", ""), 3 * MINUTE);
    assertThat(requests.next().body()).contains("\"service\":\"new\"");
    nanos.set(Duration.ofHours(1).toNanos());
    notifier.flush();
    assertThat(alerts(JsonTree.read(requests.next().body()))).containsExactly("-Incident:");
    assertThat(awaitNotifications(0)).isEmpty();
  }
}
