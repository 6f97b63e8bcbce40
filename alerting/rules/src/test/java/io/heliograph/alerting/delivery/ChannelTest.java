package io.heliograph.alerting.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.message.MailText;
import io.heliograph.alerting.message.NotificationMessage;
import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.alerting.message.PagerDutyEvent;
import io.heliograph.alerting.message.SlackMessage;
import io.heliograph.alerting.message.TeamsCard;
import io.heliograph.testkit.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks requests to a loopback server against each product's documented rules. */
@Timeout(60)
class ChannelTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final NotificationMessage TWO =
      Messages.of(
          Messages.alert("over", "critical", true),
          Messages.alert("<!channel> *5* [x](y)", "warning", false));

  private AlertRequests requests;

  @BeforeEach
  void open() throws IOException {
    requests = new AlertRequests();
  }

  @AfterEach
  void close() {
    requests.close();
  }

  private static String expand(String text) {
    return text.replace("${secret:s}", "S3CRET");
  }

  private ReceiverAddress address() {
    return ReceiverAddress.of(requests.address("/") + "${secret:s}", ChannelTest::expand);
  }

  private Destination pagerDuty() {
    return new Destination.PagerDuty(address(), new Secret("${secret:s}", ChannelTest::expand));
  }

  private static DeliveryResult send(Destination destination, NotificationMessage message)
      throws InterruptedException {
    try (Channel channel = Channel.open(destination, TIMEOUT, Optional.empty())) {
      return channel.send(message);
    }
  }

  private JsonTree sent(Destination destination, NotificationMessage message)
      throws InterruptedException {
    assertThat(send(destination, message).isAccepted()).isTrue();
    AlertRequests.Request request = requests.next();
    assertThat(request.path()).isEqualTo("/S3CRET");
    assertThat(request.contentType()).isEqualTo("application/json");
    return JsonTree.read(request.body());
  }

  /** The strings in the blocks. */
  private static List<String> checkSlack(JsonTree body) {
    assertThat(body.text("text")).isNotBlank().doesNotContain("<", ">");
    assertThat(body.list("blocks")).hasSizeBetween(2, 50);
    List<String> texts = new ArrayList<>();
    for (JsonTree block : body.list("blocks")) {
      if (block.text("type").equals("context")) {
        assertThat(block.list("elements")).hasSizeBetween(1, 10);
        for (JsonTree link : block.list("elements")) {
          assertThat(link.text("text"))
              .hasSizeBetween(1, 3000)
              .matches("<https?://[^<>| ]+\\|[\\w ]+>");
          texts.add(link.text("text"));
        }
      } else {
        assertThat(block.text("type")).isIn("header", "section");
        assertThat(block.text("text.type")).isEqualTo("plain_text");
        assertThat(block.text("text.text"))
            .hasSizeBetween(1, block.text("type").equals("header") ? 150 : 3000);
        texts.add(block.text("text.text"));
      }
    }
    assertThat(String.join("", texts)).hasSizeLessThan(13_000);
    return texts;
  }

  /** The strings and URLs in the card. */
  private static List<String> checkTeams(JsonTree body) {
    assertThat(body.text("type")).isEqualTo("message");
    assertThat(body.list("attachments")).hasSize(1);
    JsonTree card = body.list("attachments").getFirst();
    assertThat(card.text("contentType")).isEqualTo("application/vnd.microsoft.card.adaptive");
    assertThat(card.text("content.type")).isEqualTo("AdaptiveCard");
    assertThat(card.text("content.version")).isEqualTo("1.4");
    List<String> texts = new ArrayList<>();
    for (JsonTree element : card.list("content.body")) {
      assertThat(element.text("type")).isIn("RichTextBlock", "ActionSet");
      boolean isText = element.has("inlines");
      for (JsonTree part : element.list(isText ? "inlines" : "actions")) {
        assertThat(part.text("type")).isEqualTo(isText ? "TextRun" : "Action.OpenUrl");
        texts.add(part.text(isText ? "text" : "url"));
      }
    }
    assertThat(texts).noneMatch(String::isBlank);
    return texts;
  }

  private static void checkTrigger(JsonTree event) {
    assertThat(event.text("routing_key")).isEqualTo("S3CRET");
    assertThat(event.text("event_action")).isEqualTo("trigger");
    assertThat(event.text("dedup_key")).hasSizeBetween(1, 255);
    assertThat(event.text("payload.summary")).hasSizeBetween(1, 1024);
    assertThat(event.text("payload.source")).isNotBlank();
    assertThat(event.text("payload.severity")).isIn("critical", "error", "warning", "info");
    assertThat(event.list("links")).allMatch(link -> link.text("href").startsWith("https://"));
  }

  @Test
  void slack_getsBlocks_withMarkupEscaped() throws Exception {
    JsonTree body = sent(new Destination.Slack(address()), TWO);
    assertThat(body.text("text")).isEqualTo("1 firing, 1 resolved: A &amp; &lt;B&gt;");
    assertThat(checkSlack(body))
        .hasSize(7)
        .startsWith(
            "1 firing, 1 resolved: A & <B>",
            "Firing: <!channel> *5* [x](y)\nservice=ledger, severity=warning\nSince 2026-03-01 12:00:00 UTC",
            "<https://here/incidents/1|Incident>",
            "<https://here/logs?lang=logql&amp;q=x|Open>");
  }

  @Test
  void teams_getsACard_withTextNotParsedAsMarkup() throws Exception {
    assertThat(checkTeams(sent(new Destination.Teams(address()), TWO)))
        .containsSubsequence(
            "Firing: <!channel> *5* [x](y)",
            "https://here/incidents/1",
            "Resolved: over",
            "From 2026-03-01 12:00:00 UTC to 2026-03-01 12:05:00 UTC")
        .noneMatch(text -> text.startsWith("javascript"));
  }

  @Test
  void incident_hasItsTitleAsTheSubject() {
    NotifiedAlert incident =
        new NotifiedAlert(
            new TreeMap<>(Map.of("alertname", NotifiedAlert.INCIDENT_NAME, "service", "ledger")),
            new TreeMap<>(Map.of("summary", "ledger: 11 % errors in Post")),
            1,
            0,
            "");

    assertThat(MailText.of(Messages.of(incident)).subject())
        .isEqualTo("Firing: ledger: 11 % errors in Post");
  }

  @Test
  void alertsThatDoNotFit_areCounted() throws Exception {
    NotificationMessage many = TWO.with(Collections.nCopies(500, TWO.alerts().getLast()));
    assertThat(checkSlack(sent(new Destination.Slack(address()), many)))
        .startsWith("500 firing: A & <B>")
        .endsWith("<https://here/alerts?tenant=shop|and 480 more>");
  }

  @Test
  void pagerDuty_isTriggeredByFiringAlerts_andResolvedByTheSameKey() throws Exception {
    JsonTree trigger = sent(pagerDuty(), TWO);
    checkTrigger(trigger);
    assertThat(trigger.text("payload.summary")).isEqualTo("A & <B>: <!channel> *5* [x](y)");
    assertThat(trigger.text("payload.severity")).isEqualTo("warning");
    assertThat(trigger.text("payload.source")).isEqualTo("ledger");
    assertThat(trigger.text("payload.timestamp")).isEqualTo("2026-03-01T12:00:00Z");

    JsonTree resolve = sent(pagerDuty(), TWO.with(TWO.alerts().subList(0, 1)));
    assertThat(resolve.text("event_action")).isEqualTo("resolve");
    assertThat(resolve.text("dedup_key")).isEqualTo(trigger.text("dedup_key"));
  }

  @Test
  void pagerDutyTestNotification_leavesNoOpenAlert() throws Exception {
    NotificationMessage test = NotificationMessage.test(new TreeMap<>(), Messages.PAGES, 1);
    assertThat(ReceiverTestResult.run(pagerDuty(), test, Optional.empty(), TIMEOUT).isDelivered())
        .isTrue();
    checkTrigger(JsonTree.read(requests.next().body()));
    assertThat(requests.next().body()).contains("\"resolve\"", test.groupHash());
  }

  @Test
  @Tag("slow")
  void arbitraryStrings_produceMessagesWithinTheLimits() {
    SplittableRandom random = Seeds.random("ChannelTest");
    for (int round = 0; round < 30; round++) {
      NotificationMessage message = Messages.awkward(random);
      checkSlack(read(SlackMessage.of(message), 40_000));
      checkTeams(read(TeamsCard.of(message), 28_000));
      checkTrigger(read(PagerDutyEvent.trigger(message, "S3CRET"), 512_000));
      assertThat(MailText.of(message).subject()).doesNotContain("=?").matches("\\P{Cc}{1,200}");
    }
  }

  private static JsonTree read(byte[] json, int bytesMax) {
    assertThat(json.length).isLessThan(bytesMax);
    return JsonTree.read(new String(json, UTF_8));
  }

  @Test
  void status_determinesWhetherAndWhenToRetry() throws Exception {
    requests.close();
    requests = new AlertRequests(429, 503, 400);
    Destination slack = new Destination.Slack(address());
    assertThat(send(slack, TWO))
        .isEqualTo(new DeliveryResult(false, true, "status 429", Duration.ofSeconds(30)));
    assertThat(send(slack, TWO)).isEqualTo(DeliveryResult.failed("status 503"));
    assertThat(send(slack, TWO)).isEqualTo(DeliveryResult.rejected("status 400"));
  }

  @ParameterizedTest
  @CsvSource({
    "'Thu, 01 Jan 1970 00:01:10 GMT', 60",
    "'Thu, 01 Jan 1970 00:00:00 GMT', 0",
    "86400, 300",
    "99999999999999999999999, 300",
    "-1, 0",
    "soon, 0"
  })
  void retryAfter_isADateOrSeconds_upToFiveMinutes(String header, int seconds) {
    assertThat(DeliveryResult.failed("").retryAfter(header, Instant.ofEpochSecond(10)).retryAfter())
        .hasSeconds(seconds);
  }

  @Test
  void secretsOfAnAddress_areLookedUpForEachRequest_andNotShown() throws Exception {
    Map<String, String> secrets = new TreeMap<>();
    ReceiverAddress address =
        ReceiverAddress.of(
            "${secret:url}",
            text -> {
              if (secrets.isEmpty()) {
                throw new IllegalStateException("secret url: unknown");
              }
              return requireNonNull(secrets.get(text));
            });
    try (Channel channel =
        Channel.open(new Destination.Webhook(address), TIMEOUT, Optional.empty())) {
      assertThat(channel.send(TWO)).isEqualTo(DeliveryResult.failed("secret url: unknown"));
      secrets.put("${secret:url}", "T0KEN");
      assertThat(channel.send(TWO).text()).startsWith("invalid address").doesNotContain("T0KEN");
      secrets.put("${secret:url}", requests.address("/T0KEN") + "\n");
      assertThat(channel.send(TWO).isAccepted()).isTrue();
      assertThat(requests.next().path()).isEqualTo("/T0KEN");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "https://u:SECRET@h:1, https://u:SECRET@h:1/api, https://h:1/api",
    "https://h/api/, https://h/api, https://h/api",
    "https://h/SECRET, https://h/SECRET/api, https://h/***/api",
    "https://h/?key=SECRET, https://h/api?key=SECRET, https://h/api",
    "https://h?key=a@SECRET, https://h/api?key=a@SECRET, https://h/api"
  })
  void address_isShownWithPossibleSecretsRedacted(String text, String requested, String shown) {
    ReceiverAddress address = ReceiverAddress.of(text, secret -> secret);

    assertThat(ReceiverAddress.withPath(text, "/api")).isEqualTo(requested);
    assertThat(address.shownAt("/api")).isEqualTo(shown);
    assertThat(address.toString()).matches("https://h(:1)?");
  }
}
