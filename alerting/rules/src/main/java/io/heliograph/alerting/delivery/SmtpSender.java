package io.heliograph.alerting.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import io.heliograph.alerting.message.MailText;
import io.heliograph.alerting.message.Message;
import jakarta.mail.Address;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.URLName;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.jspecify.annotations.Nullable;

/**
 * Hands e-mail to an SMTP server, on a connection for each. Nothing is said before TLS has begun
 * and the server's certificate and host name are verified. The only class that knows Angus Mail,
 * which is so loaded with the first e-mail. Immutable.
 */
final class SmtpSender {

  private static final int SUBMISSION_PORT = 587;
  private static final int SUBMISSION_TLS_PORT = 465;

  /** Codes from here on say that trying again is of no use (RFC 5321). */
  private static final int PERMANENT = 500;

  private final Destination.Mail mail;
  private final Duration timeout;
  private final Optional<SSLContext> tls;

  SmtpSender(Destination.Mail mail, Duration timeout, Optional<SSLContext> tls) {
    this.mail = mail;
    this.timeout = timeout;
    this.tls = tls;
  }

  /**
   * Sends a message and waits for the answer.
   *
   * @throws IllegalStateException if a secret can't be read
   * @throws IllegalArgumentException if the secrets make no address
   */
  Answer send(Message message) {
    URI server = mail.address().resolve();
    boolean isTlsFirst = server.getScheme().equals("smtps");
    int usualPort = isTlsFirst ? SUBMISSION_TLS_PORT : SUBMISSION_PORT;
    Session session = Session.getInstance(properties(isTlsFirst));
    SMTPTransport transport = new SMTPTransport(session, new URLName("smtp:"));
    try {
      MimeMessage mime = mime(session, message);
      transport.connect(
          server.getHost().replaceAll("[\\[\\]]", ""),
          server.getPort() < 0 ? usualPort : server.getPort(),
          mail.user().isEmpty() ? null : mail.user(),
          mail.user().isEmpty() ? null : mail.password().value());
      transport.sendMessage(mime, mime.getAllRecipients());
      return Answer.taken(words(transport.getLastServerResponse()));
    } catch (AddressException e) {
      return Answer.refused(words(e.toString()));
    } catch (SendFailedException e) {
      return answer(e);
    } catch (MessagingException e) {
      return e instanceof jakarta.mail.AuthenticationFailedException
              && transport.getLastReturnCode() >= PERMANENT
          ? Answer.refused("user or password not accepted: " + transport.getLastReturnCode())
          : Answer.failed(words(Answer.failed(e).text()));
    } finally {
      // A server that is slow to hang up must not hold back the answer.
      Thread.ofVirtual().name("smtp-quit").start(() -> quit(transport));
    }
  }

  private Properties properties(boolean isTlsFirst) {
    Properties properties = new Properties();
    // Without these two the library asks the name service what this machine is called.
    properties.put("mail.from", mail.from());
    properties.put("mail.smtp.localhost", domain());
    for (String limit : List.of("connectiontimeout", "timeout", "writetimeout")) {
      properties.put("mail.smtp." + limit, String.valueOf(timeout.toMillis()));
    }
    properties.put("mail.smtp.ssl.enable", String.valueOf(isTlsFirst));
    properties.put("mail.smtp.starttls.enable", String.valueOf(!isTlsFirst));
    properties.put("mail.smtp.starttls.required", String.valueOf(!isTlsFirst));
    properties.put("mail.smtp.ssl.checkserveridentity", "true");
    properties.put("mail.smtp.socketFactory.fallback", "false");
    tls.ifPresent(own -> properties.put("mail.smtp.ssl.socketFactory", own.getSocketFactory()));
    properties.put("mail.smtp.auth.mechanisms", "PLAIN LOGIN");
    // One mailbox that is gone must not keep the alert from the others.
    properties.put("mail.smtp.sendpartial", "true");
    return properties;
  }

  private String domain() {
    return mail.from().substring(mail.from().indexOf('@') + 1);
  }

  private MimeMessage mime(Session session, Message message) throws MessagingException {
    MailText text = MailText.of(message);
    MimeMessage mime = new MimeMessage(session);
    mime.setFrom(new InternetAddress(mail.from()));
    for (String mailbox : mail.to()) {
      mime.addRecipient(RecipientType.TO, new InternetAddress(mailbox));
    }
    mime.setSubject(text.subject(), UTF_8.name());
    // The messages of a group are one thread, and no program answers that somebody is on holiday.
    mime.setHeader("References", "<" + message.groupHash() + "@" + domain() + ">");
    mime.setHeader("Auto-Submitted", "auto-generated");
    mime.setText(text.body(), UTF_8.name());
    mime.saveChanges();
    return mime;
  }

  /** Taken if anybody has got it: trying again would tell those twice. */
  private static Answer answer(SendFailedException failure) {
    List<String> reasons = new ArrayList<>();
    boolean isPassing = false;
    for (Throwable cause : Throwables.getCausalChain(failure)) {
      if (cause instanceof SMTPAddressFailedException refusal) {
        reasons.add(refusal.getAddress() + ": " + words(refusal.getMessage()));
        isPassing |= refusal.getReturnCode() < PERMANENT;
      } else if (cause instanceof SMTPSendFailedException refusal
          && refusal.getReturnCode() / 100 != 2) {
        reasons.add(words(refusal.getMessage()));
        isPassing |= refusal.getReturnCode() < PERMANENT;
      }
    }
    String text = words(reasons.isEmpty() ? failure.getMessage() : String.join("; ", reasons));
    Address[] reached = failure.getValidSentAddresses();
    if (reached != null && reached.length > 0) {
      return Answer.taken("not for all: " + text);
    }
    return isPassing || reasons.isEmpty() ? Answer.failed(text) : Answer.refused(text);
  }

  private static String words(@Nullable String response) {
    return Ascii.truncate(String.valueOf(response).replaceAll("\\s+", " ").strip(), 300, "…");
  }

  private static void quit(SMTPTransport transport) {
    try {
      transport.close();
    } catch (MessagingException e) {
      // The connection is closed all the same, and the answer is known.
    }
  }
}
