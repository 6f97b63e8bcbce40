package io.heliograph.alerting.notification;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.delivery.AlertRequests;
import io.heliograph.alerting.delivery.DeliveryPolicy;
import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.delivery.ReceiverAddress;
import io.heliograph.alerting.evaluation.GroupEvaluation;
import io.heliograph.alerting.evaluation.MemoryPorts;
import io.heliograph.alerting.evaluation.RuleAlerts;
import io.heliograph.alerting.message.UiLinks;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests the receivers that are configured in the settings. */
class NotifierTest {

  private static final String RULES =
      """
      groups:
      - name: g
        rules:
        - alert: Down
          expr: up == 0
          annotations: {text: 'down: {{ $labels.job }}', same: x}
      """;

  private static final DeliveryPolicy QUICK =
      new DeliveryPolicy(Duration.ofSeconds(30), Duration.ofMillis(1), System::nanoTime);

  /** The rule's notifications after each minute that has any. */
  private static List<RuleAlerts> evaluateAlerts(int minutes, String... series) {
    MemoryPorts memory = new MemoryPorts();
    for (String each : series) {
      memory.put(each);
    }
    GroupEvaluation group =
        new GroupEvaluation(
            MemoryPorts.groups(RULES).getFirst(), memory.ports(), MemoryPorts.SETTINGS, true);
    for (int minute = 0; minute <= minutes; minute++) {
      group.evaluate(minute * 60_000L);
    }
    return memory.notified;
  }

  private static Notifier open(Destination destination) {
    return Notifier.open(
        new NotifierConfig(
            List.of(destination),
            new TreeMap<>(Map.of("region", "eu", "job", "other")),
            URI.create("http://heliograph:4319"),
            QUICK,
            Optional.empty()));
  }

  private static ReceiverAddress address(URI address) {
    return ReceiverAddress.of(address.toString(), UnaryOperator.identity());
  }

  private static TenantNotifier tenant(Notifier notifier, String name) {
    UiLinks pages = new UiLinks(notifier.config().externalUrl(), name);
    return new TenantNotifier(notifier, pages, new MemoryReceipts(), (_, alert) -> alert);
  }

  @Test
  void alertmanager_getsAlertsInItsFormat() throws Exception {
    try (AlertRequests requests = new AlertRequests();
        Notifier notifier =
            open(new Destination.Alertmanager(address(requests.address("u:p@/am/"))))) {
      TenantNotifier tenant = tenant(notifier, "");
      List<RuleAlerts> notified = evaluateAlerts(1, "up{job=\"a\"} 0 1");
      tenant.onAlerts(notified.getFirst());

      AlertRequests.Request firing = requests.next();
      assertThat(firing.path()).isEqualTo("/am/api/v2/alerts");
      assertThat(firing.authorization()).isEqualTo("Basic dTpw");
      assertThat(firing.body())
          .isEqualTo(
              "[{\"labels\":{\"alertname\":\"Down\",\"job\":\"a\",\"region\":\"eu\"},"
                  + "\"annotations\":{\"same\":\"x\",\"text\":\"down: a\"},"
                  + "\"startsAt\":\"1970-01-01T00:00:00Z\","
                  + "\"generatorURL\":\"http://heliograph:4319"
                  + "/metrics/explore?expr=up+%3D%3D+0&from=1970-01-01T00:00:00Z\","
                  + "\"endsAt\":\"1970-01-01T00:04:00Z\"}]");

      tenant.onAlerts(notified.getLast());
      assertThat(requests.next().body()).contains("\"endsAt\":\"1970-01-01T00:01:00Z\"");
      assertThat(notifier.alertmanagers())
          .containsExactly(requests.address("/***/api/v2/alerts").toString());
    }
  }

  @Test
  void webhook_getsOneMessagePerRule_whenAlertsChange() throws Exception {
    try (AlertRequests requests = new AlertRequests();
        Notifier notifier = open(new Destination.Webhook(address(requests.address("/hook"))))) {
      TenantNotifier tenant = tenant(notifier, "shop");
      for (RuleAlerts alerts :
          evaluateAlerts(4, "up{job=\"a\"} 0 0 0 0 1", "up{job=\"b\"} 1 1 0 1 1")) {
        tenant.onAlerts(alerts);
        tenant.flush();
      }

      String first = requests.next().body();
      assertThat(first)
          .startsWith(
              "{\"version\":\"4\",\"groupKey\":\"{}/{group=\\\"rules.yml;g\\\"}:"
                  + "{alertname=\\\"Down\\\"}\",\"truncatedAlerts\":0,\"status\":\"firing\"")
          .contains("&from=1970-01-01T00:00:00Z&tenant=shop\"")
          .contains("\"groupLabels\":{\"alertname\":\"Down\"}")
          .contains("\"endsAt\":\"0001-01-01T00:00:00Z\"")
          .contains("\"fingerprint\":\"0058f89d5747cf58\"")
          .contains("\"externalURL\":\"http://heliograph:4319\"");
      assertThat(requests.next().body())
          .contains("\"commonLabels\":{\"alertname\":\"Down\",\"region\":\"eu\"}")
          .contains("\"commonAnnotations\":{\"same\":\"x\"}")
          .contains("down: a", "down: b");
      assertThat(requests.next().body())
          .contains("\"status\":\"firing\",\"receiver\"")
          .contains("\"status\":\"resolved\",\"labels\":{\"alertname\":\"Down\",\"job\":\"b\"");
      assertThat(requests.next().body())
          .contains("\"status\":\"resolved\",\"receiver\"")
          .doesNotContain("down: b");
      assertThat(requests.waiting()).isZero();
    }
  }
}
