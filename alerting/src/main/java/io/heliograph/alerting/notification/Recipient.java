package io.heliograph.alerting.notification;

/** One receiver with its queue. */
sealed interface Recipient {

  /** As it is configured, without a user and a password. */
  String address();

  /** It knows an alert that it is told twice, and needs to be told every minute. */
  record Alertmanager(String address, Outbox<AlertmanagerAlert> outbox) implements Recipient {}

  /** Each message may wake somebody. */
  record Webhook(String address, Outbox<WebhookMessage> outbox) implements Recipient {}
}
