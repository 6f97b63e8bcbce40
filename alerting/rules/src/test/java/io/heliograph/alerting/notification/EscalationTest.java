package io.heliograph.alerting.notification;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.heliograph.alerting.delivery.TrackingReceiver;
import io.heliograph.alerting.delivery.TrackingReceiver.Request;
import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.alerting.notification.NotifierFixture.ReceiverType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each receiver sees an incident that escalates as one story. */
@Timeout(60)
class EscalationTest {

  @AutoClose private final NotifierFixture server = new NotifierFixture();

  @ParameterizedTest
  @EnumSource
  void incident_firesOnEachOfItsRoutes_untilItCloses(ReceiverType type) throws Exception {
    TrackingReceiver all = server.receiver("all", type);
    TrackingReceiver warnings =
        server.receiver("warnings", type, NotifierFixture.severity("warning"));
    TrackingReceiver pager = server.receiver("pager", type, NotifierFixture.severity("critical"));
    server.open(1, "warning");
    server.pass(5);
    assertThat(pager.requests()).isEmpty();

    server.open(1, "critical");
    server.pass(1);
    assertThat(all.requests().getLast().body()).contains("critical");
    server.failOver();
    for (int second = 0; second < 300; second++) {
      server.pass(1);
      assertThat(all.firing()).hasSize(type == ReceiverType.ALERTMANAGER ? 2 : 1);
      assertThat(List.of(warnings.firing(), pager.firing())).containsOnly(List.of("alert-1"));
    }

    server.resolve(1);
    server.pass(1);
    assertThat(List.of(all, warnings, pager)).allMatch(one -> one.firing().isEmpty());
    assertThat(warnings.requests()).noneMatch(one -> one.body().contains("critical"));
  }

  @ParameterizedTest
  @EnumSource(names = {"WEBHOOK", "ALERTMANAGER"})
  void incidentsOfOneService_doNotResolveEachOther(ReceiverType type) throws Exception {
    TrackingReceiver receiver = server.receiver("r", type);
    server.open(1, "warning");
    server.open(2, "warning");
    server.pass(1);
    server.resolve(1);
    server.pass(1);
    assertThat(receiver.firing()).containsExactly("alert-2");
  }

  @Test
  void incidentInAReleasedReceipt_isNotRepeated_andKeepsItsFingerprint() throws Exception {
    TrackingReceiver webhook = server.receiver("r", ReceiverType.WEBHOOK);
    String subject = "r webhook " + webhook.url() + "\nincident i1";
    String released =
        """
        {"version": 1, "unixMillis": %1$d, "alerts": {"i1": {"startsAt": %1$d, "resolvedAt": 0,
         "labels": {"alertname": "Incident", "service": "shop", "severity": "warning"},
         "annotations": {"symptoms": ""}, "generatorUrl": "u"}}}
        """
            .formatted(server.now());
    server.receipts.put(
        Hashing.sha256().hashString(subject, UTF_8).toString().substring(0, 32), () -> released, 1);
    server.open(1, "warning");
    server.pass(120);
    server.resolve(1);
    server.pass(1);

    Map<String, String> sent =
        Map.of("alertname", "Incident", "service", "shop", "severity", "warning", "site", "x");
    assertThat(webhook.requests())
        .map(Request::body)
        .singleElement()
        .asString()
        .contains("resolved", NotifiedAlert.fingerprint(new TreeMap<>(sent)));
  }

  @Test
  void alertmanagersReceipt_isWrittenDaily_soThatItDoesNotExpire() throws Exception {
    server.receiver("r", ReceiverType.ALERTMANAGER);
    server.open(1, "warning");
    for (int i = 0; i < 8; i++) {
      server.skip(Duration.ofHours(6));
    }
    assertThat(server.receipts.writes).hasValue(3);
  }
}
