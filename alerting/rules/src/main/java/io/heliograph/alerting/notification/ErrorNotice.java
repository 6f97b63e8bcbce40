package io.heliograph.alerting.notification;

import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.alerting.message.UiLinks;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The built-in alert of a new or regressed error group.
 *
 * @param labels the labels that describe the exception and its source; empty values are omitted
 * @param startsAt the start time in unix milliseconds
 * @param resolvedAt the resolution time in unix milliseconds; 0 while it fires
 */
public record ErrorNotice(
    String groupId,
    boolean isRegression,
    Map<String, String> labels,
    String summary,
    long startsAt,
    long resolvedAt) {

  String alertName() {
    return isRegression ? "ErrorRegression" : "NewError";
  }

  NotifiedAlert toAlert(UiLinks pages) {
    SortedMap<String, String> all = new TreeMap<>(labels);
    all.values().removeIf(String::isEmpty);
    all.putAll(
        Map.of(Alert.NAME_LABEL, alertName(), "error_group", groupId, "severity", "warning"));
    return new NotifiedAlert(
        all,
        new TreeMap<>(Map.of("summary", summary)),
        startsAt,
        resolvedAt,
        pages.errorGroup(groupId));
  }
}
