package io.heliograph.alerting.delivery;

import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import io.heliograph.alerting.message.AlertJson;
import io.heliograph.alerting.message.NotificationMessage;
import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.alerting.message.PagerDutyEvent;
import io.heliograph.alerting.message.SlackMessage;
import io.heliograph.alerting.message.TeamsCard;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The transport to one receiver, including its connections. Thread-safe. */
final class Channel implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Channel.class);

  private static final int ALERTMANAGER_BATCH = 256;

  private static final DeliveryResult NOTHING_TO_SEND = DeliveryResult.accepted("nothing to send");

  private interface Sender {
    DeliveryResult send(NotificationMessage message) throws InterruptedException;
  }

  private final Sender sender;
  private final Runnable onClose;

  private Channel(Sender sender, Runnable onClose) {
    this.sender = sender;
    this.onClose = onClose;
  }

  /**
   * Creates a channel without connecting yet.
   *
   * @param timeout the timeout of one request
   */
  static Channel open(Destination destination, Duration timeout, Optional<SSLContext> tls) {
    Function<ReceiverAddress, HttpEndpoint> http =
        address -> new HttpEndpoint(address, "", timeout, tls);
    return switch (destination) {
      case Destination.Webhook(var address) -> posting(http.apply(address), AlertJson::webhook);
      case Destination.Slack(var address) -> posting(http.apply(address), SlackMessage::of);
      case Destination.Teams(var address) -> posting(http.apply(address), TeamsCard::of);
      case Destination.Alertmanager(var address) -> {
        HttpEndpoint endpoint =
            new HttpEndpoint(address, Destination.Alertmanager.PATH, timeout, tls);
        yield new Channel(message -> postAlerts(endpoint, message), endpoint::close);
      }
      case Destination.PagerDuty(var address, Secret key) -> {
        HttpEndpoint endpoint = http.apply(address);
        yield new Channel(message -> postEvent(endpoint, key, message), endpoint::close);
      }
      case Destination.Mail mail -> {
        Supplier<SmtpSender> smtp = Suppliers.memoize(() -> new SmtpSender(mail, timeout, tls));
        yield new Channel(
            message -> message.alerts().isEmpty() ? NOTHING_TO_SEND : smtp.get().send(message),
            () -> {});
      }
    };
  }

  private static Channel posting(
      HttpEndpoint endpoint, Function<NotificationMessage, byte[]> encoder) {
    return new Channel(
        message ->
            message.alerts().isEmpty() ? NOTHING_TO_SEND : endpoint.post(encoder.apply(message)),
        endpoint::close);
  }

  private static DeliveryResult postAlerts(HttpEndpoint endpoint, NotificationMessage message)
      throws InterruptedException {
    DeliveryResult result = NOTHING_TO_SEND;
    for (List<NotifiedAlert> batch : Lists.partition(message.alerts(), ALERTMANAGER_BATCH)) {
      // Alertmanager keeps the valid alerts of a rejected request, so try the remaining batches.
      DeliveryResult next = endpoint.post(AlertJson.alerts(message.with(batch)));
      if (next.isRetryable()) {
        return next;
      }
      result = result.isAccepted() ? next : result;
    }
    return result;
  }

  private static DeliveryResult postEvent(
      HttpEndpoint endpoint, Secret routingKey, NotificationMessage message)
      throws InterruptedException {
    String key = routingKey.value().strip();
    if (!message.isResolved()) {
      return endpoint.post(PagerDutyEvent.trigger(message, key));
    }
    return message.isPartial()
        ? NOTHING_TO_SEND
        : endpoint.post(PagerDutyEvent.resolve(message, key));
  }

  /** Sends a message and waits for the response. An unreadable secret is a retryable failure. */
  DeliveryResult send(NotificationMessage message) throws InterruptedException {
    try {
      return sender.send(message);
    } catch (IllegalArgumentException | IllegalStateException e) {
      return DeliveryResult.failed(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      // Outermost loop of the receiver's thread: other messages must still be sent.
      log.error("sending a notification failed", e);
      return DeliveryResult.rejected(e.toString());
    }
  }

  /** Aborts requests in flight. */
  @Override
  public void close() {
    onClose.run();
  }
}
