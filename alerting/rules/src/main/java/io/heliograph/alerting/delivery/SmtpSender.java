package io.heliograph.alerting.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Throwables;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.heliograph.alerting.message.MailText;
import io.heliograph.alerting.message.NotificationMessage;
import jakarta.mail.Address;
import jakarta.mail.AuthenticationFailedException;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits e-mail to an SMTP server, with one connection per message. No credentials or content are
 * sent before TLS is established and the server's certificate and host name are verified. Only this
 * class uses Angus Mail, so the library is loaded with the first e-mail. Only the codes of the
 * server's replies are reported. Confined to one thread at a time.
 */
final class SmtpSender {

  private static final Logger log = LoggerFactory.getLogger(SmtpSender.class);

  private static final int SUBMISSION_PORT = 587;
  private static final int SUBMISSION_TLS_PORT = 465;

  /** Reply codes from this value up are permanent failures (RFC 5321). */
  private static final int PERMANENT = 500;

  /** A reply code, and the enhanced status code if there is one (RFC 3463). */
  private static final Pattern CODES =
      Pattern.compile("\\d{3}(?:[ -][245]\\.\\d{1,3}\\.\\d{1,3}\\b)?");

  /** A message that some recipients have, and the recipients that deferred it. */
  private record Deferred(NotificationMessage message, List<String> recipients) {}

  private final Destination.Mail mail;
  private final Duration timeout;
  private final Optional<SSLContext> tls;
  private final Optional<AccessTokens> tokens;

  /** The deferred messages by group. A newer message of a group goes to all recipients again. */
  private final Cache<String, Deferred> deferred =
      CacheBuilder.newBuilder()
          .maximumSize(DeferredMail.MESSAGES_MAX)
          .expireAfterWrite(DeferredMail.RETENTION)
          .build();

  SmtpSender(Destination.Mail mail, Duration timeout, Optional<SSLContext> tls) {
    this.mail = mail;
    this.timeout = timeout;
    this.tls = tls;
    this.tokens =
        mail.oauth2().map(client -> new AccessTokens(client, timeout, tls, System::nanoTime));
  }

  /**
   * Sends a message and waits for the reply. A retry goes only to the recipients that deferred it.
   *
   * @throws IllegalStateException if a secret or a token can't be read, or the host is rejected
   * @throws IllegalArgumentException if the address is invalid after expanding secrets
   */
  DeliveryResult send(NotificationMessage message) throws InterruptedException {
    Deferred earlier = deferred.getIfPresent(message.groupHash());
    boolean isRetry = earlier != null && earlier.message.equals(message);
    DeliveryResult result =
        send(message, earlier != null && isRetry ? earlier.recipients : mail.to());
    if (!result.isRetryable()) {
      deferred.invalidate(message.groupHash());
    }
    return isRetry ? afterPartialDelivery(result) : result;
  }

  /** The message counts as delivered even if the remaining recipients reject it. */
  private DeliveryResult afterPartialDelivery(DeliveryResult result) {
    if (result.isAccepted()) {
      return result;
    }
    return result.isRetryable()
        ? DeliveryResult.partlyTaken(result.text())
        : rejectedBySome(result.text());
  }

  private DeliveryResult send(NotificationMessage message, List<String> recipients)
      throws InterruptedException {
    URI server = mail.address().resolve();
    boolean isTokenCached = tokens.filter(AccessTokens::isCached).isPresent();
    String password = tokens.isPresent() ? tokens.get().token() : mail.password().value();
    boolean isTlsFirst = server.getScheme().equals("smtps");
    int defaultPort = isTlsFirst ? SUBMISSION_TLS_PORT : SUBMISSION_PORT;
    Session session = Session.getInstance(properties(isTlsFirst));
    SMTPTransport transport = new SMTPTransport(session, new URLName("smtp:"));
    try {
      MimeMessage mime = mime(session, message);
      transport.connect(
          server.getHost().replaceAll("[\\[\\]]", ""),
          server.getPort() < 0 ? defaultPort : server.getPort(),
          mail.user().isEmpty() ? null : mail.user(),
          mail.user().isEmpty() ? null : password);
      transport.sendMessage(mime, InternetAddress.parse(String.join(",", recipients)));
      return DeliveryResult.accepted(codes(transport.getLastServerResponse()));
    } catch (AddressException e) {
      return DeliveryResult.rejected(e.toString());
    } catch (SendFailedException e) {
      return toResult(e, message);
    } catch (AuthenticationFailedException e) {
      tokens.ifPresent(AccessTokens::invalidate);
      return loginFailure(transport, isTokenCached);
    } catch (MessagingException e) {
      return connectionFailure(e, transport);
    } finally {
      // A server that is slow to disconnect must not delay the result.
      Thread.ofVirtual().name("smtp-quit").start(() -> quit(transport));
    }
  }

  private DeliveryResult loginFailure(SMTPTransport transport, boolean isTokenCached) {
    if (transport.getLastReturnCode() / 100 == 2) {
      return DeliveryResult.failed(
          "the server does not support authentication with " + mechanisms());
    }
    String text =
        (tokens.isPresent() ? "user or access token" : "user or password")
            + " not accepted: "
            + codes(transport.getLastServerResponse());
    // A cached token may have been revoked: the retry gets a new one.
    return transport.getLastReturnCode() >= PERMANENT && !isTokenCached
        ? DeliveryResult.rejected(text)
        : DeliveryResult.failed(text);
  }

  /** The library's own messages quote the server. */
  private static DeliveryResult connectionFailure(
      MessagingException failure, SMTPTransport transport) {
    if (failure.getCause() != null) {
      return DeliveryResult.failed(failure);
    }
    return DeliveryResult.failed(
        transport.getLastReturnCode() == 250
            ? "the server does not offer STARTTLS"
            : "unexpected SMTP reply: " + codes(transport.getLastServerResponse()));
  }

  private String mechanisms() {
    return tokens.isPresent() ? "XOAUTH2" : "PLAIN LOGIN";
  }

  private Properties properties(boolean isTlsFirst) {
    Properties properties = new Properties();
    // Without these two properties, the library looks up this machine's name in DNS.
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
    tls.ifPresent(
        context -> properties.put("mail.smtp.ssl.socketFactory", context.getSocketFactory()));
    properties.put("mail.smtp.auth.mechanisms", mechanisms());
    // One invalid mailbox must not block delivery to the others.
    properties.put("mail.smtp.sendpartial", "true");
    return properties;
  }

  private String domain() {
    return mail.from().substring(mail.from().indexOf('@') + 1);
  }

  private MimeMessage mime(Session session, NotificationMessage message) throws MessagingException {
    MailText text = MailText.of(message);
    MimeMessage mime = new MimeMessage(session);
    mime.setFrom(new InternetAddress(mail.from()));
    for (String mailbox : mail.to()) {
      mime.addRecipient(RecipientType.TO, new InternetAddress(mailbox));
    }
    mime.setSubject(text.subject(), UTF_8.name());
    // Thread a group's messages together, and suppress out-of-office replies.
    mime.setHeader("References", "<" + message.groupHash() + "@" + domain() + ">");
    mime.setHeader("Auto-Submitted", "auto-generated");
    mime.setText(text.body(), UTF_8.name());
    mime.saveChanges();
    return mime;
  }

  private DeliveryResult toResult(SendFailedException failure, NotificationMessage message) {
    List<String> reasons = new ArrayList<>();
    List<String> deferring = new ArrayList<>();
    boolean isTemporary = false;
    for (Throwable cause : Throwables.getCausalChain(failure)) {
      if (cause instanceof SMTPAddressFailedException rejection) {
        reasons.add(rejection.getAddress() + ": " + codes(rejection.getMessage()));
        if (rejection.getReturnCode() < PERMANENT) {
          deferring.add(rejection.getAddress().getAddress());
        }
      } else if (cause instanceof SMTPSendFailedException rejection
          && rejection.getReturnCode() / 100 != 2) {
        reasons.add(codes(rejection.getMessage()));
        isTemporary |= rejection.getReturnCode() < PERMANENT;
      }
    }
    String text = reasons.isEmpty() ? "no valid SMTP reply" : String.join("; ", reasons);
    Address[] reached = failure.getValidSentAddresses();
    if (reached == null || reached.length == 0) {
      return isTemporary || !deferring.isEmpty() || reasons.isEmpty()
          ? DeliveryResult.failed(text)
          : DeliveryResult.rejected(text);
    }
    if (deferring.isEmpty()) {
      return rejectedBySome(text);
    }
    deferred.put(message.groupHash(), new Deferred(message, deferring));
    return DeliveryResult.partlyTaken("not delivered to all recipients: " + text);
  }

  private DeliveryResult rejectedBySome(String reasons) {
    log.warn("e-mail rejected for some recipients, no retry: {}: {}", mail.address(), reasons);
    return DeliveryResult.accepted("not delivered to all recipients: " + reasons);
  }

  private static String codes(@Nullable String reply) {
    Matcher codes = CODES.matcher(String.valueOf(reply));
    return codes.lookingAt() ? codes.group() : "no reply code";
  }

  private static void quit(SMTPTransport transport) {
    try {
      transport.close();
    } catch (MessagingException e) {
      // The connection is closed anyway, and the result is already known.
    }
  }
}
