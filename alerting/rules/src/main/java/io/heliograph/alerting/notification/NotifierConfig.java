package io.heliograph.alerting.notification;

import io.heliograph.alerting.delivery.Delivery;
import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.delivery.Outbox;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;

/**
 * Who is told of the alerts of all tenants, and what all messages have in common.
 *
 * @param destinations of the settings
 * @param externalLabels added to alerts that have none of the name
 * @param externalUrl where people reach this server
 * @param tls of the connections; empty for what Java trusts by itself
 */
public record NotifierConfig(
    List<Destination> destinations,
    SortedMap<String, String> externalLabels,
    URI externalUrl,
    Delivery delivery,
    Optional<SSLContext> tls) {

  public NotifierConfig {
    destinations = List.copyOf(destinations);
    externalLabels = new TreeMap<>(externalLabels);
  }

  /** Starts a thread that tells a receiver. */
  Outbox<Notification> outbox(Destination destination) {
    return Outbox.start(destination, delivery, tls);
  }
}
