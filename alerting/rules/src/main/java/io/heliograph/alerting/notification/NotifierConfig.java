package io.heliograph.alerting.notification;

import io.heliograph.alerting.delivery.DeliveryPolicy;
import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.delivery.Outbox;
import io.heliograph.alerting.delivery.SendRates;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;

/**
 * The receivers for all tenants' alerts, and the settings that all messages share.
 *
 * @param destinations the receivers from the settings
 * @param externalLabels the labels that are added to alerts that have no label of the same name
 * @param externalUrl the URL at which users reach this server
 * @param tls the TLS context; empty for the JVM's default trust store
 */
public record NotifierConfig(
    List<Destination> destinations,
    SortedMap<String, String> externalLabels,
    URI externalUrl,
    DeliveryPolicy delivery,
    Optional<SSLContext> tls) {

  public NotifierConfig {
    destinations = List.copyOf(destinations);
    externalLabels = new TreeMap<>(externalLabels);
  }

  /** Starts the outbox, and its thread, for a receiver. */
  Outbox outbox(Destination destination, SendRates rates) {
    return Outbox.start(destination, delivery, rates, tls);
  }
}
