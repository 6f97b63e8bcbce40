package io.heliograph.alerting.notification;

import io.heliograph.alerting.delivery.DeliveryStatistics;
import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.delivery.Outbox;
import io.heliograph.alerting.delivery.SendRates;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The receivers from the settings, which all tenants share. Thread-safe. */
public final class Notifier implements AutoCloseable {

  private final NotifierConfig config;
  private final SendRates rates;
  private final List<Outbox> outboxes;

  private Notifier(NotifierConfig config, SendRates rates, List<Outbox> outboxes) {
    this.rates = rates;
    this.config = config;
    this.outboxes = outboxes;
  }

  /** Starts a thread for each receiver. */
  public static Notifier open(NotifierConfig config) {
    SendRates rates = new SendRates(config.delivery());
    return new Notifier(
        config,
        rates,
        config.destinations().stream().map(one -> config.outbox(one, rates)).toList());
  }

  /** The same settings without their receivers. */
  Notifier withoutReceivers() {
    return new Notifier(config, rates, List.of());
  }

  NotifierConfig config() {
    return config;
  }

  /** Starts the outbox of a user-created receiver. The caller closes it. */
  Outbox outbox(Destination destination) {
    return config.outbox(destination, rates);
  }

  List<Outbox> outboxes() {
    return outboxes;
  }

  /** The receivers, named by their settings because tenants must not see their addresses. */
  List<NotificationDispatcher.Receiver> receivers() {
    Map<String, Integer> counts = new HashMap<>();
    List<NotificationDispatcher.Receiver> receivers = new ArrayList<>();
    for (Outbox outbox : outboxes) {
      String setting =
          outbox.destination() instanceof Destination.Alertmanager
              ? "alerts.alertmanagers"
              : "alerts.webhooks";
      String name = setting + "[" + (counts.merge(setting, 1, Integer::sum) - 1) + "]";
      receivers.add(
          new NotificationDispatcher.Receiver(
              name, "", outbox, _ -> Optional.of(Route.EVERYTHING)));
    }
    return receivers;
  }

  /** The URLs of the Alertmanagers, without parts that may be secret. */
  public List<String> alertmanagers() {
    return config.destinations().stream()
        .flatMap(each ->
            each instanceof Destination.Alertmanager one ? Stream.of(one.shown()) : Stream.empty())
        .toList();
  }

  /** Delivery statistics for each receiver. */
  public List<DeliveryStatistics> statistics() {
    return outboxes.stream().map(Outbox::statistics).toList();
  }

  /** Sends the queued messages, then stops the threads. Idempotent. */
  @Override
  public void close() {
    outboxes.forEach(Outbox::close);
  }
}
