package io.heliograph.alerting.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.message.Message;
import io.heliograph.testkit.tls.TestAuthority;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class SmtpSenderTest {

  private static final TestAuthority AUTHORITY = TestAuthority.create("mail");
  private static final SSLContext SERVER = AUTHORITY.context(AUTHORITY.server());

  private static final Message MESSAGE =
      Messages.of(Messages.alert("Größe\r\n.\r\nBcc: x@y", "warning", false));

  private static Answer send(Mailboxes server, String password, Message message, String... to) {
    UnaryOperator<String> secrets = text -> text.replace("${secret:p}", password);
    Destination.Mail mail =
        new Destination.Mail(
            ReceiverAddress.of(server.url(), ReceiverAddress.Protocol.SMTP, secrets),
            "alerts@shop.example",
            List.of(to),
            "user",
            new Secret("${secret:p}", secrets));
    return new SmtpSender(mail, Duration.ofSeconds(30), Optional.of(AUTHORITY.context()))
        .send(message);
  }

  @Test
  void mail_goesAfterStartTlsAndLogin_andItsTextsMakeNoHeaders() throws Exception {
    SortedMap<String, String> group = new TreeMap<>(Map.of("team", "é\r\nBcc: x@y"));
    Message grouped = new Message("id", "", group, MESSAGE.alerts(), false, 0, Messages.PAGES);
    try (Mailboxes server = new Mailboxes(SERVER, Mailboxes.Tls.STARTTLS)) {
      assertThat(send(server, "S3CRET", grouped, "a@x.example", "b@x.example"))
          .isEqualTo(Answer.taken("250 queued"));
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
    "S3CRET, a@x gone@x, true, false, not for all: gone@x: 550 unknown",
    "S3CRET, gone@x, false, false, gone@x: 550 unknown",
    "S3CRET, full@x, false, true, full@x: 452 full",
    "WR0NG, a@x, false, false, user or password not accepted: 535"
  })
  void refusal_isRepeatedOnlyIfItMayPass(
      String password, String to, boolean isTaken, boolean isRepeated, String text)
      throws Exception {
    try (Mailboxes server = new Mailboxes(SERVER, Mailboxes.Tls.FIRST)) {
      assertThat(send(server, password, MESSAGE, to.split(" ")))
          .isEqualTo(new Answer(isTaken, isRepeated, text, Duration.ZERO));
      assertThat(server.lines().isEmpty()).isNotEqualTo(isTaken);
    }
  }

  @Test
  void serverThatIsNotVerified_hearsNoPassword() throws Exception {
    TestAuthority other = TestAuthority.create("other");
    SSLContext elsewhere = AUTHORITY.context(AUTHORITY.server("elsewhere.example"));
    assertUntold(SERVER, Mailboxes.Tls.NONE, "STARTTLS");
    assertUntold(other.context(other.server()), Mailboxes.Tls.STARTTLS, "no authority");
    assertUntold(elsewhere, Mailboxes.Tls.STARTTLS, "127.0.0.1");
    assertUntold(elsewhere, Mailboxes.Tls.FIRST, "127.0.0.1");
  }

  private static void assertUntold(SSLContext context, Mailboxes.Tls tls, String reason)
      throws Exception {
    try (Mailboxes server = new Mailboxes(context, tls)) {
      Answer answer = send(server, "S3CRET", MESSAGE, "a@x");
      assertThat(answer.isTaken()).isFalse();
      assertThat(answer.text()).contains(reason);
      assertThat(server.commands()).allMatch(command -> command.matches("EHLO .*|STARTTLS|QUIT"));
    }
  }
}
