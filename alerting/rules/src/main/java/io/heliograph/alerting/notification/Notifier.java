package io.heliograph.alerting.notification;

import io.heliograph.alerting.delivery.DeliveryStatistics;
import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.delivery.Outbox;
import java.util.List;
import java.util.stream.Stream;

/** The receivers of the settings, which all tenants share. Thread-safe. */
public final class Notifier implements AutoCloseable {

  private final NotifierConfig config;
  private final List<Outbox<Notification>> outboxes;

  private Notifier(NotifierConfig config, List<Outbox<Notification>> outboxes) {
    this.config = config;
    this.outboxes = outboxes;
  }

  /** Starts a thread for each receiver. */
  public static Notifier open(NotifierConfig config) {
    return new Notifier(config, config.destinations().stream().map(config::outbox).toList());
  }

  NotifierConfig config() {
    return config;
  }

  List<Outbox<Notification>> outboxes() {
    return outboxes;
  }

  /** The addresses that Alertmanagers are told at, without what may be secret. */
  public List<String> alertmanagers() {
    return config.destinations().stream()
        .flatMap(each ->
            each instanceof Destination.Alertmanager one ? Stream.of(one.shown()) : Stream.empty())
        .toList();
  }

  /** How telling goes, by receiver. */
  public List<DeliveryStatistics> statistics() {
    return outboxes.stream().map(Outbox::statistics).toList();
  }

  /** Tells what waits, then ends the threads. Idempotent. */
  @Override
  public void close() {
    outboxes.forEach(Outbox::close);
  }
}
