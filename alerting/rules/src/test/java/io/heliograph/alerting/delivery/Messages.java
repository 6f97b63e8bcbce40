package io.heliograph.alerting.delivery;

import io.heliograph.alerting.message.NotificationMessage;
import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.alerting.message.UiLinks;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Sample messages for the tests of payload formats. */
final class Messages {

  static final UiLinks PAGES = new UiLinks(URI.create("https://here"), "shop");

  private static final List<String> PIECES =
      List.of(
          "a",
          " ",
          "\n",
          "\r\n.\r\n",
          "\r\nBcc: x@y\r\n",
          "\0",
          "<!channel>",
          "&",
          "|",
          "\"",
          "\\",
          "[x](http://y)",
          "é",
          "語",
          "😀",
          "\ud83d",
          "\u202e",
          "=?UTF-8?Q?x?=");

  private Messages() {}

  /** An alert of 2026-03-01 at noon; if it is resolved, five minutes later. */
  static NotifiedAlert alert(String summary, String severity, boolean isResolved) {
    long noon = Instant.parse("2026-03-01T12:00:00Z").toEpochMilli();
    return new NotifiedAlert(
        new TreeMap<>(Map.of("alertname", "A & <B>", "service", "ledger", "severity", severity)),
        new TreeMap<>(
            Map.of(
                "summary", summary,
                "link", "https://here/incidents/1",
                "runbook_url", "javascript:alert(1)")),
        noon,
        isResolved ? noon + 300_000 : 0,
        "https://here/logs?lang=logql&q=x");
  }

  static NotificationMessage of(NotifiedAlert... alerts) {
    return new NotificationMessage("id", "key", new TreeMap<>(), List.of(alerts), false, 0, PAGES);
  }

  /** Few or many alerts with strings that are empty, long or a receiver's markup. */
  static NotificationMessage awkward(SplittableRandom random) {
    List<NotifiedAlert> alerts = new ArrayList<>();
    for (int i = random.nextBoolean() ? 1 : random.nextInt(1, 70); i > 0; i--) {
      SortedMap<String, String> labels = new TreeMap<>();
      List.of("alertname", "instance", "severity").forEach(name -> labels.put(name, text(random)));
      SortedMap<String, String> annotations = new TreeMap<>();
      List.of("summary", "description").forEach(name -> annotations.put(name, text(random)));
      List.of("link", "runbook_url").forEach(name -> annotations.put(name, link(random)));
      alerts.add(new NotifiedAlert(labels, annotations, 1, i % 3 == 0 ? 2 : 0, link(random)));
    }
    return new NotificationMessage(
        "id", "key", alerts.getFirst().labels(), alerts, false, 0, PAGES);
  }

  private static String link(SplittableRandom random) {
    return "https://x/?" + (random.nextBoolean() ? text(random) : "&".repeat(random.nextInt(1700)));
  }

  private static String text(SplittableRandom random) {
    String some = PIECES.get(random.nextInt(PIECES.size()));
    String more = PIECES.get(random.nextInt(PIECES.size()));
    return some.repeat(random.nextInt(3)) + more.repeat(random.nextInt(2) * random.nextInt(1000));
  }
}
