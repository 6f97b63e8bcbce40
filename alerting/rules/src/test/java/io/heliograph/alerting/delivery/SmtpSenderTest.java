package io.heliograph.alerting.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.heliograph.alerting.message.NotificationMessage;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.tls.TestCa;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class SmtpSenderTest {

  private static final TestCa AUTHORITY = TestCa.create("mail");
  private static final SSLContext SERVER = AUTHORITY.context(AUTHORITY.server());

  private static final NotificationMessage MESSAGE =
      Messages.of(Messages.alert("Größe\r\n.\r\nBcc: x@y", "warning", false));

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static DeliveryResult send(
      Mailboxes server, String password, NotificationMessage message, String... to)
      throws InterruptedException {
    return sender(server, password, to).send(message);
  }

  private static SmtpSender sender(Mailboxes server, String password, String... to) {
    return new SmtpSender(mail(server, password, to), TIMEOUT, Optional.of(AUTHORITY.context()));
  }

  private static Destination.Mail mail(Mailboxes server, String password, String... to) {
    UnaryOperator<String> secrets = text -> text.replace("${secret:p}", password);
    return new Destination.Mail(
        ReceiverAddress.of(server.url(), ReceiverAddress.Protocol.SMTP, secrets),
        "alerts@shop.example",
        List.of(to),
        "user",
        new Secret("${secret:p}", secrets),
        Optional.empty());
  }

  @Test
  void mail_isSentAfterStartTlsAndLogin_withoutHeaderInjection() throws Exception {
    SortedMap<String, String> group = new TreeMap<>(Map.of("team", "é\r\nBcc: x@y"));
    NotificationMessage grouped =
        new NotificationMessage("id", "", group, MESSAGE.alerts(), false, 0, Messages.PAGES);
    try (Mailboxes server = new Mailboxes(SERVER, Mailboxes.Tls.STARTTLS)) {
      assertThat(send(server, "S3CRET", grouped, "a@x.example", "b@x.example"))
          .isEqualTo(DeliveryResult.accepted("250"));
      assertThat(server.commands())
          .startsWith("EHLO shop.example", "STARTTLS", "EHLO shop.example")
          .containsSequence(
              "MAIL FROM:<alerts@shop.example>",
              "RCPT TO:<a@x.example>",
              "RCPT TO:<b@x.example>",
              "DATA");
      assertThat(server.lines()).allMatch(line -> line.matches("\\p{ASCII}{0,998}"));
      MimeMessage mail =
          new MimeMessage(
              Session.getInstance(new Properties()),
              new ByteArrayInputStream(String.join("\r\n", server.lines()).getBytes(UTF_8)));
      assertThat(mail.getSubject()).isEqualTo("Firing: A & <B> (team=é  Bcc: x@y)");
      assertThat(mail.getHeader("Bcc")).isNull();
      assertThat(mail.getSentDate()).isNotNull();
      assertThat(mail.getMessageID()).endsWith("@shop.example>");
      assertThat(mail.getContent().toString())
          .startsWith("Firing: Größe  .  Bcc: x@y")
          .contains("Incident: https://here/incidents/1");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "S3CRET, a@x gone@x, true, false, not delivered to all recipients: gone@x: 550",
    "S3CRET, gone@x, false, false, gone@x: 550",
    "S3CRET, full@x, false, true, full@x: 452",
    "WR0NG, a@x, false, false, user or password not accepted: 535 5.7.3"
  })
  void rejection_isRetriedOnlyIfTransient(
      String password, String to, boolean isAccepted, boolean isRepeated, String text)
      throws Exception {
    try (Mailboxes server = new Mailboxes(SERVER, Mailboxes.Tls.FIRST)) {
      assertThat(send(server, password, MESSAGE, to.split(" ")))
          .isEqualTo(new DeliveryResult(isAccepted, isRepeated, text, Duration.ZERO));
      assertThat(server.lines().isEmpty()).isNotEqualTo(isAccepted);
    }
  }

  @Test
  void unverifiedServer_receivesNoPassword() throws Exception {
    TestCa other = TestCa.create("other");
    SSLContext elsewhere = AUTHORITY.context(AUTHORITY.server("elsewhere.example"));
    assertNotDelivered(SERVER, Mailboxes.Tls.NONE, "STARTTLS");
    assertNotDelivered(
        other.context(other.server()), Mailboxes.Tls.STARTTLS, "not signed by a trusted CA");
    assertNotDelivered(elsewhere, Mailboxes.Tls.STARTTLS, "127.0.0.1");
    assertNotDelivered(elsewhere, Mailboxes.Tls.FIRST, "127.0.0.1");
  }

  private static void assertNotDelivered(SSLContext context, Mailboxes.Tls tls, String reason)
      throws Exception {
    try (Mailboxes server = new Mailboxes(context, tls)) {
      DeliveryResult result = send(server, "S3CRET", MESSAGE, "a@x");
      assertThat(result.isAccepted()).isFalse();
      assertThat(result.text()).contains(reason);
      assertThat(server.commands()).allMatch(command -> command.matches("EHLO .*|STARTTLS|QUIT"));
    }
  }

  @Test
  void deferredRecipient_getsARetry_andTheOthersNoDuplicate() throws Exception {
    try (Mailboxes server = new Mailboxes(SERVER, Mailboxes.Tls.FIRST, 2)) {
      SmtpSender sender = sender(server, "S3CRET", "a@x", "full@x", "gone@x");
      assertThat(sender.send(MESSAGE))
          .isEqualTo(
              DeliveryResult.partlyTaken(
                  "not delivered to all recipients: full@x: 452; gone@x: 550"));
      assertThat(sender.send(MESSAGE).isComplete()).isTrue();
      assertThat(server.commands())
          .filteredOn(command -> command.startsWith("RCPT"))
          .containsExactly(
              "RCPT TO:<a@x>", "RCPT TO:<full@x>", "RCPT TO:<gone@x>", "RCPT TO:<full@x>");
    }
  }

  @Test
  void outbox_confirmsAPartlyDeliveredMail_andRetriesItForTheOthers() throws Exception {
    DeliveryPolicy policy = new DeliveryPolicy(TIMEOUT, Duration.ZERO, () -> 0);
    try (Mailboxes server = new Mailboxes(SERVER, Mailboxes.Tls.FIRST, 2);
        Outbox outbox =
            Outbox.start(
                mail(server, "S3CRET", "a@x", "full@x"),
                policy,
                new SendRates(policy),
                Optional.of(AUTHORITY.context()))) {
      outbox.put(new OneMessage(outbox), "id", false, 1);
      outbox.flush();
      assertThat(server.commands())
          .filteredOn(command -> command.startsWith("RCPT"))
          .containsExactly("RCPT TO:<a@x>", "RCPT TO:<full@x>", "RCPT TO:<full@x>");
      assertThat(outbox.statistics())
          .matches(counts -> counts.sent() == 1 && counts.waiting() == 0);
    }
  }

  private record OneMessage(Outbox outbox) implements MessageSource, PendingNotification {
    @Override
    public Optional<PendingNotification> compose(List<String> groupIds) {
      return Optional.of(this);
    }

    @Override
    public NotificationMessage message() {
      return MESSAGE;
    }

    @Override
    public void onAccepted() {
      outbox.remove(this, "id");
    }

    @Override
    public void onFailed(String error) {}
  }

  private static SmtpSender sender(ReceiverAddress server, Optional<OAuth2Client> client) {
    Secret none = new Secret("", UnaryOperator.identity());
    return new SmtpSender(
        new Destination.Mail(
            server, "a@x", List.of("b@x"), client.isPresent() ? "user" : "", none, client),
        TIMEOUT,
        Optional.of(AUTHORITY.context()));
  }

  private static ReceiverAddress address(Mailboxes server) {
    return ReceiverAddress.of(
        server.url(), ReceiverAddress.Protocol.SMTP, UnaryOperator.identity());
  }

  @Test
  void deniedServer_isRejected() throws Exception {
    try (Mailboxes server = new Mailboxes(SERVER, Mailboxes.Tls.FIRST)) {
      DestinationPolicy policy = DestinationPolicy.of(List.of(), List.of("loopback"));
      assertThatThrownBy(
              () -> sender(address(server).restrictedBy(policy), Optional.empty()).send(MESSAGE))
          .hasMessageContaining("alerts.denied-destinations");
    }
  }

  @Test
  void xoauth2_usesACachedClientCredentialsToken() throws Exception {
    List<String> forms = new CopyOnWriteArrayList<>();
    HttpsServer tokens =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    tokens.setHttpsConfigurator(new HttpsConfigurator(SERVER));
    tokens.createContext(
        "/token",
        exchange -> {
          forms.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          boolean isValid = !forms.getLast().contains("WR0NG");
          String body =
              isValid
                  ? "{\"token_type\": \"Bearer\", \"expires_in\": 3599, \"access_token\": \"T0KEN\"}"
                  : "{\"error_codes\": [1], \"error\": \"invalid_client\", \"error_description\": \"x\"}";
          exchange.sendResponseHeaders(isValid ? 200 : 401, body.length());
          exchange.getResponseBody().write(body.getBytes(UTF_8));
          exchange.close();
        });
    tokens.start();
    ReceiverAddress url =
        ReceiverAddress.of(
            "https://127.0.0.1:" + tokens.getAddress().getPort() + "/token",
            UnaryOperator.identity());
    OAuth2Client client =
        new OAuth2Client(url, "app", new Secret("a+b&c", UnaryOperator.identity()), "");
    try (Mailboxes server = new Mailboxes(SERVER, Mailboxes.Tls.STARTTLS, 2)) {
      SmtpSender sender = sender(address(server), Optional.of(client));
      assertThat(List.of(sender.send(MESSAGE), sender.send(MESSAGE)))
          .containsOnly(DeliveryResult.accepted("250"));
      assertThat(forms)
          .containsExactly(
              "grant_type=client_credentials&client_id=app&client_secret=a%2Bb%26c"
                  + "&scope=https%3A%2F%2Foutlook.office365.com%2F.default");

      AtomicLong nanos = new AtomicLong();
      AccessTokens expiring =
          new AccessTokens(client, TIMEOUT, Optional.of(AUTHORITY.context()), nanos::get);
      assertThat(expiring.token()).isEqualTo("T0KEN");
      nanos.set(Duration.ofMinutes(59).toNanos());
      assertThat(expiring.token()).isEqualTo("T0KEN");
      assertThat(forms).hasSize(3);

      OAuth2Client wrong =
          new OAuth2Client(url, "app", new Secret("WR0NG", UnaryOperator.identity()), "");
      assertThatThrownBy(() -> sender(address(server), Optional.of(wrong)).send(MESSAGE))
          .hasMessage("OAuth token request failed: status 401, invalid_client");
    } finally {
      tokens.stop(0);
    }
  }

  @Test
  void corruptTokenResponses_areReadWithoutAnException() {
    SplittableRandom random = Seeds.random("SmtpSenderTest");
    for (int round = 0; round < 2_000; round++) {
      byte[] json = "{\"a\": [1, {\"b\": 2}], \"access_token\": \"t\"}".getBytes(UTF_8);
      json[random.nextInt(json.length)] = (byte) random.nextInt(256);
      assertThat(AccessTokens.fields(json)).hasSizeLessThan(4);
    }
  }
}
