package io.heliograph.alerting.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.evaluation.RuleAlerts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A message about a group of alerts: all firing ones, and the ones resolved since the last message.
 * Immutable.
 *
 * @param groupId identifies the group within the tenant; the same on all servers
 * @param groupKey the group key sent to webhooks; rules with the same name and rule group share it
 * @param isPartial whether the message omits alerts of the group that the receiver considers
 *     firing, such as silenced ones
 * @param expiresAt when an Alertmanager resolves the firing alerts unless they are resent, in unix
 *     milliseconds
 */
public record NotificationMessage(
    String groupId,
    String groupKey,
    SortedMap<String, String> groupLabels,
    List<NotifiedAlert> alerts,
    boolean isPartial,
    long expiresAt,
    UiLinks pages) {

  private static final String SUMMARY_KEY = "summary";

  public NotificationMessage {
    alerts = List.copyOf(alerts);
  }

  /** Creates a message with one alert that is marked as a test. */
  public static NotificationMessage test(
      SortedMap<String, String> externalLabels, UiLinks pages, long now) {
    SortedMap<String, String> name = new TreeMap<>(Map.of(Alert.NAME_LABEL, "Test"));
    SortedMap<String, String> annotations =
        new TreeMap<>(Map.of("summary", "This is a test: alerts reach this receiver"));
    return new NotificationMessage(
        "test " + now,
        groupKey("Test", "Test"),
        name,
        List.of(new NotifiedAlert(name, annotations, now, 0, pages.alerts()).with(externalLabels)),
        false,
        now + Duration.ofSeconds(10).toMillis(),
        pages);
  }

  /** Creates an empty message that replaces those of several groups of one tenant. */
  public static NotificationMessage summary(List<NotificationMessage> groups) {
    String id = groups.stream().map(NotificationMessage::groupId).collect(Collectors.joining("\n"));
    return new NotificationMessage(
        id, SUMMARY_KEY, new TreeMap<>(), List.of(), false, 0, groups.getFirst().pages);
  }

  boolean isSummary() {
    return groupKey.equals(SUMMARY_KEY);
  }

  /** The group key for an alert that does not come from a rule. */
  public static String groupKey(String name, String id) {
    return "{}/{%s=\"%s\"}:{id=\"%s\"}".formatted(Alert.NAME_LABEL, name, id);
  }

  /** The group key for the alerts of a rule. */
  public static String groupKey(RuleAlerts alerts) {
    return "{}/{group=\"%s\"}:{%s=\"%s\"}"
        .formatted(alerts.group().key(), Alert.NAME_LABEL, alerts.rule().name());
  }

  /** The group key for alerts that are grouped by these labels, across rules. */
  public static String groupKey(SortedMap<String, String> labels) {
    return labels.entrySet().stream()
        .map(label -> "%s=\"%s\"".formatted(label.getKey(), quoted(label.getValue())))
        .collect(Collectors.joining(", ", "{}:{", "}"));
  }

  private static String quoted(String value) {
    return value.replace("\\", "\\\\").replace("\"", "\\\"");
  }

  /** Returns a copy with other alerts. */
  public NotificationMessage with(List<NotifiedAlert> others) {
    return new NotificationMessage(
        groupId, groupKey, groupLabels, others, isPartial, expiresAt, pages);
  }

  /** Whether none of its alerts fires. */
  public boolean isResolved() {
    return alerts.stream().allMatch(NotifiedAlert::isResolved);
  }

  /** 64 hexadecimal digits that identify the group across all tenants. */
  public String groupHash() {
    return Hashing.sha256().hashString(pages.tenant() + '\n' + groupId, UTF_8).toString();
  }

  /** The labels or annotations that all alerts share. */
  SortedMap<String, String> common(Function<NotifiedAlert, SortedMap<String, String>> texts) {
    SortedMap<String, String> common = new TreeMap<>(texts.apply(alerts.getFirst()));
    for (NotifiedAlert alert : alerts) {
      common.entrySet().retainAll(texts.apply(alert).entrySet());
    }
    return common;
  }
}
