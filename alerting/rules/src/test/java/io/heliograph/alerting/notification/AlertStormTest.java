package io.heliograph.alerting.notification;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.delivery.DeliveryPolicy;
import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.delivery.Outbox;
import io.heliograph.alerting.delivery.ReceiverAddress;
import io.heliograph.alerting.delivery.SendRates;
import io.heliograph.alerting.delivery.TrackingReceiver;
import io.heliograph.alerting.delivery.TrackingReceiver.Request;
import io.heliograph.alerting.evaluation.GroupEvaluation;
import io.heliograph.alerting.evaluation.MemoryPorts;
import io.heliograph.alerting.evaluation.RulePorts;
import io.heliograph.alerting.message.UiLinks;
import io.heliograph.alerting.notification.NotifierFixture.ReceiverType;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many alerts within the rate limits and group intervals of their receivers. */
@Timeout(120)
class AlertStormTest {

  private static final Pattern COUNT = Pattern.compile("\"(\\d+) firing");

  private static final String RULES =
      "groups: [{name: g, rules: [{alert: Down, expr: up == 0, annotations: {summary: '{{ $labels.job }}'}}]}]";

  @AutoClose private final NotifierFixture server = new NotifierFixture(Instant.ofEpochSecond(60));
  private final MemoryPorts memory = new MemoryPorts();

  /** Evaluates the rule as a server that has just started. */
  private void evaluate() {
    RulePorts ports =
        new RulePorts(
            memory.ports().series(),
            memory,
            memory.ports().watermark(),
            server.notifier,
            memory.clock);
    new GroupEvaluation(MemoryPorts.groups(RULES).getFirst(), ports, MemoryPorts.SETTINGS, true)
        .evaluate(server.now());
  }

  private static int alertsIn(Request chatMessage) {
    return COUNT
        .matcher(chatMessage.body())
        .results()
        .mapToInt(count -> Integer.parseInt(count.group(1)))
        .findFirst()
        .orElse(1);
  }

  @ParameterizedTest
  @Tag("slow")
  @CsvSource({"SLACK, 1, 1", "TEAMS, 25, 300", "PAGERDUTY, 120, 60", "WEBHOOK, 1000, 1"})
  void thousandAlerts_areDeliveredOrCounted_withinTheRate_criticalFirst(
      ReceiverType type, int limit, int seconds) throws Exception {
    TrackingReceiver receiver = server.receiver("r", type, NotifierFixture.groupedBy("job"));
    for (int i = 0; i < 1_000; i++) {
      memory.put(
          "up{job=\"alert-%d\", severity=\"%s\"} 0x10"
              .formatted(i, i == 777 ? "critical" : "warning"));
    }
    evaluate();
    server.pass(600);

    List<Request> requests = receiver.requests();
    assertThat(requests.getFirst().body()).contains("alert-777");
    for (int i = limit; i < requests.size(); i++) {
      assertThat(requests.get(i).unixMillis() - requests.get(i - limit).unixMillis())
          .isGreaterThanOrEqualTo(seconds * 1_000L);
    }
    if (type.at(receiver.url()).isReadByPeople()) {
      assertThat(requests).map(AlertStormTest::alertsIn).containsExactly(1, 999);
      assertThat(requests.getLast().body()).contains("999 firing: Summary of Down (999)");
      return;
    }
    assertThat(receiver.firing()).hasSize(1_000).doesNotHaveDuplicates();

    server.skip(Duration.ofMinutes(10));
    server.failOver();
    evaluate();
    server.pass(600);
    assertThat(receiver.firing()).as("resolved from the receipt alone").isEmpty();
  }

  @Test
  void changesOfAGroup_waitForItsInterval_exceptANewCriticalAlert() throws Exception {
    Route route = NotifierFixture.groupedBy("service");
    TrackingReceiver chat = server.receiver("chat", ReceiverType.TEAMS, route);
    TrackingReceiver slow =
        server.receiver(
            "slow", ReceiverType.WEBHOOK, route.withGroupInterval(Duration.ofMinutes(5)));
    long start = server.now();
    for (int number = 0; number < 15; number++) {
      server.open(number, "warning");
      server.pass(11);
    }
    server.open(15, "critical");
    server.pass(1);

    assertThat(chat.requests())
        .map(one -> (one.unixMillis() - start) / 1_000)
        .containsExactly(0L, 60L, 120L, 165L);
    assertThat(slow.requests()).hasSize(2);
    assertThat(slow.firing()).hasSize(16);
  }

  @Test
  void confirmedAlertsAndQuietRules_costNothingBetweenEvaluations() throws Exception {
    AtomicInteger matches = new AtomicInteger();
    UiLinks pages = new UiLinks(URI.create("http://here"), "");
    NotificationDispatcher dispatcher =
        new NotificationDispatcher(
            new Notification.Tenant(pages, new TreeMap<>(), server.receipts),
            (_, _) -> matches.incrementAndGet() < 0);
    try (TrackingReceiver mock = new TrackingReceiver(server::now);
        Outbox outbox =
            Outbox.start(
                ReceiverType.WEBHOOK.at(mock.url()),
                DeliveryPolicy.DEFAULT,
                new SendRates(DeliveryPolicy.DEFAULT),
                Optional.empty())) {
      dispatcher.use(
          List.of(
              new NotificationDispatcher.Receiver(
                  "r", "r", outbox, _ -> Optional.of(NotifierFixture.groupedBy("service")))));
      IntFunction<AlertSource> incident =
          number -> {
            IncidentNotice notice =
                new IncidentNotice(
                    "i" + number,
                    "s" + number,
                    "warning",
                    "alert-" + number,
                    "",
                    "",
                    server.incident(number, "").openedAt(),
                    0,
                    "",
                    "");
            return AlertSource.of(
                new IncidentAlert(
                    notice.id(),
                    notice,
                    () -> new IncidentLabels(notice, List.of()),
                    () -> CauseLookup.Cause.UNKNOWN,
                    pages),
                server.now());
          };
      IntStream.range(0, 30).mapToObj(incident).forEach(dispatcher::put);
      dispatcher.put(AlertSource.ofLimitedRules(List.of(), server.now()));
      outbox.flush();
      assertThat(matches.getAndSet(0))
          .as("a message looks only at its own group")
          .isLessThan(6 * 30);

      server.receipts.reads.set(0);
      dispatcher.put(AlertSource.ofLimitedRules(List.of(), server.now()));
      dispatcher.repeat(server.now() + 1_000);
      assertThat(matches).hasValue(0);
      assertThat(server.receipts.reads).hasValue(0);
    }
  }

  @Test
  void receiversWithOneUrl_shareItsRate_evenInSecretsOfDifferentNames() throws Exception {
    TrackingReceiver channel = server.receiver("plain", ReceiverType.SLACK);
    TrackingReceiver other = server.receiver("other", ReceiverType.SLACK);
    for (String name : List.of("a", "b")) {
      ReceiverAddress address = ReceiverAddress.of("${secret:" + name + "}", _ -> channel.url());
      server.use(name, name, new ReceiverDraft(new Destination.Slack(address), List.of(), false));
      server.notifier.team(name).follow(server.incident(1, "critical"), server.now());
    }
    long start = server.now();
    server.open(1, "critical");
    server.pass(4);

    assertThat(channel.requests())
        .map(one -> one.unixMillis() - start)
        .containsExactly(0L, 1_000L, 2_000L);
    assertThat(other.requests()).map(Request::unixMillis).containsExactly(start);
  }
}
