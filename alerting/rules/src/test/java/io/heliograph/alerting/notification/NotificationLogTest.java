package io.heliograph.alerting.notification;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.alerting.notification.NotifierFixture.ReceiverType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the limit of undelivered resolutions. */
class NotificationLogTest {

  @Test
  void failureOfOneGroup_dropsTheExcessResolutionsOfAllGroups() {
    long now = 20_000;
    Map<String, Receipt.Entry> sent = new HashMap<>();
    for (int i = 0; i < 10_050; i++) {
      sent.put("f" + i, entry(i, 0));
    }
    NotificationLog log = new NotificationLog(new Receipt(1, sent), (_, _) -> {});
    NotificationPolicy policy =
        new NotificationPolicy(
            ReceiverType.WEBHOOK.at("http://127.0.0.1"),
            _ -> Optional.of(Route.EVERYTHING),
            (_, _) -> false,
            0);
    AlertSource quiet = AlertSource.ofLimitedRules(List.of(), now);
    assertThat(sent.keySet())
        .allMatch(one -> log.compare(quiet, one, policy, Receipts.Role.HOLDER, now).isPresent());

    List<Integer> dropped = new ArrayList<>();
    log.onFailed(Map.of("f0", entry(0, now)), Receipts.Role.HOLDER, now, dropped::add);

    assertThat(dropped).containsExactly(50);
    assertThat(log.fingerprints()).hasSize(10_000).contains("f0").doesNotContain("f10000");
  }

  private static Receipt.Entry entry(int number, long resolvedAt) {
    var labels = new TreeMap<>(Map.of("pod", "p" + number));
    return new Receipt.Entry(
        new NotifiedAlert(labels, new TreeMap<>(), number, resolvedAt, ""), labels, 1);
  }
}
