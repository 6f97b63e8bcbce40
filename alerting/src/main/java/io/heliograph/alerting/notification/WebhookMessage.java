package io.heliograph.alerting.notification;

import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.evaluation.RuleAlerts;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * What a webhook is told of a rule: all alerts that fire, and those that were resolved since the
 * last message.
 *
 * @param groupKey the same in all messages of the rule, and in no others
 * @param alerts at least one
 * @param truncated how many more there are
 */
record WebhookMessage(
    String groupKey,
    SortedMap<String, String> groupLabels,
    List<ToldAlert> alerts,
    int truncated,
    URI externalUrl) {

  /** How often a message is repeated while nothing changes: Alertmanager's default. */
  static final Duration REPETITION = Duration.ofHours(4);

  private static final int ALERTS_MAX = 1_000;

  WebhookMessage {
    alerts = List.copyOf(alerts);
  }

  /**
   * A message about something that is no rule's.
   *
   * @param key the same in all messages about it, and in no others
   */
  static WebhookMessage of(ToldAlert alert, String key, URI externalUrl) {
    String name = String.valueOf(alert.labels().get(Alert.NAME_LABEL));
    return of(groupKey(name, key), name, List.of(alert), externalUrl);
  }

  /** A message with as many of these alerts as it can have. */
  static WebhookMessage of(String groupKey, String name, List<ToldAlert> alerts, URI externalUrl) {
    return new WebhookMessage(
        groupKey,
        new TreeMap<>(Map.of(Alert.NAME_LABEL, name)),
        alerts.subList(0, Math.min(alerts.size(), ALERTS_MAX)),
        Math.max(0, alerts.size() - ALERTS_MAX),
        externalUrl);
  }

  /** Of the messages about something that is no rule's. */
  static String groupKey(String name, String key) {
    return "{}/{%s=\"%s\"}:{id=\"%s\"}".formatted(Alert.NAME_LABEL, name, key);
  }

  /** Of the messages about a rule. */
  static String groupKey(RuleAlerts alerts) {
    return "{}/{group=\"%s\"}:{%s=\"%s\"}"
        .formatted(alerts.group().key(), Alert.NAME_LABEL, alerts.rule().name());
  }

  /** The message after an evaluation; empty if there is nothing new. */
  static Optional<WebhookMessage> due(RuleAlerts alerts, NotifierConfig config) {
    List<Alert> told =
        alerts.alerts().stream().filter(alert -> alert.isFiring() || alerts.isNew(alert)).toList();
    if (told.stream().noneMatch(alert -> alerts.isDue(alert, REPETITION))) {
      return Optional.empty();
    }
    String name = alerts.rule().name();
    return Optional.of(
        new WebhookMessage(
            groupKey(alerts),
            new TreeMap<>(Map.of(Alert.NAME_LABEL, name)),
            told.stream()
                .limit(ALERTS_MAX)
                .map(alert -> ToldAlert.of(alert, alerts, config))
                .toList(),
            Math.max(0, told.size() - ALERTS_MAX),
            config.externalUrl()));
  }

  /** Whether no alert fires any more. */
  boolean isResolved() {
    return alerts.stream().allMatch(ToldAlert::isResolved);
  }

  /** The texts that all alerts have in common. */
  SortedMap<String, String> common(Function<ToldAlert, SortedMap<String, String>> texts) {
    SortedMap<String, String> common = new TreeMap<>(texts.apply(alerts.getFirst()));
    for (ToldAlert alert : alerts) {
      common.entrySet().retainAll(texts.apply(alert).entrySet());
    }
    return common;
  }
}
