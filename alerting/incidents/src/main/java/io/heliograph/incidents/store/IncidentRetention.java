package io.heliograph.incidents.store;

import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Incident;
import io.heliograph.base.limit.Limit;
import io.heliograph.base.limit.LimitUse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which of a tenant's closed incidents are deleted. Open ones always stay. Immutable.
 *
 * <p>Each firing alert is an incident, so a rule with 1,000 series that flaps six times would
 * replace the whole history. Alerts therefore have a limit of their own, which the rules share
 * fairly. For example, of rules with 10, 500 and 9,000 alerts, only the last loses any: it keeps
 * its newest 5,490.
 *
 * @param max the number of alerts that are kept, and also that of the other incidents
 */
record IncidentRetention(int max) {

  /**
   * The open and closed alerts together. With the history of other incidents, this leaves 500 of
   * the quota of 20,000 documents for the writes between two prunings.
   */
  private static final int ALERTS_MAX = 12_000;

  /** The alerts that are deleted after a write has lacked memory. */
  private static final int MAKING_ROOM = 100;

  private static final Limit DETECTED =
      new Limit(
          "incident_history",
          "History of detected incidents",
          "The oldest resolved incidents are deleted early, with their labels, and no longer keep the traces that they cite. Label false alerts as noise, so that fewer open.");

  private static final Limit ALERTS =
      new Limit(
          "alert_history",
          "History of alerts",
          "The rules with the most alerts lose their oldest resolved ones early. Aggregate those rules, or keep them from flapping with keep_firing_for.");

  private static final Comparator<FiredRule> BY_RULE =
      Comparator.comparing(FiredRule::getDocument)
          .thenComparing(FiredRule::getGroup)
          .thenComparing(FiredRule::getName);

  /**
   * A rule's open alerts may take twice the room that stays free: 8,000 for the first rule, and
   * 2,667 for the second. Any rule may have one.
   */
  static boolean hasRoomForAlert(int openOfRule, int open) {
    return openOfRule == 0 || openOfRule < 2 * (ALERTS_MAX - open);
  }

  /** The incidents that were closed before a time, and those beyond the limits. */
  Stream<Incident> expired(Collection<Incident> all, long closedBeforeUnixNanos) {
    List<Incident> detected = new ArrayList<>();
    Map<FiredRule, List<Incident>> alerts = new TreeMap<>(BY_RULE);
    List<Incident> expired = new ArrayList<>();
    for (Incident incident : all) {
      if (isClosed(incident) && incident.getClosedUnixNano() < closedBeforeUnixNanos) {
        expired.add(incident);
      } else if (incident.hasRule()) {
        alerts.computeIfAbsent(incident.getRule(), _ -> new ArrayList<>()).add(incident);
      } else {
        detected.add(incident);
      }
    }
    expired.addAll(beyond(detected, max));
    // The smallest rule comes first, so that the others can use what it leaves of its share.
    List<List<Incident>> rules =
        alerts.values().stream().sorted(Comparator.comparingInt(List::size)).toList();
    int open = (int) rules.stream().flatMap(List::stream).filter(one -> !isClosed(one)).count();
    int room = Math.clamp(ALERTS_MAX - open, 0, max);
    for (int i = 0; i < rules.size(); i++) {
      int kept = Math.min(rules.get(i).size(), room / (rules.size() - i));
      expired.addAll(beyond(rules.get(i), kept));
      room -= kept;
    }
    return expired.stream();
  }

  /** The oldest few resolved alerts of the rule whose resolved alerts take the most memory. */
  static Stream<Incident> makingRoom(Collection<Incident> all) {
    return all.stream()
        .filter(one -> one.hasRule() && isClosed(one))
        .collect(
            Collectors.groupingBy(
                Incident::getRule, () -> new TreeMap<>(BY_RULE), Collectors.toList()))
        .values()
        .stream()
        .max(
            Comparator.comparingLong(
                ofRule -> ofRule.stream().mapToLong(Incident::getSerializedSize).sum()))
        .stream()
        .flatMap(ofRule -> beyond(ofRule, ofRule.size() - MAKING_ROOM).stream());
  }

  private static List<Incident> beyond(List<Incident> incidents, int kept) {
    return incidents.stream()
        .filter(IncidentRetention::isClosed)
        .sorted(Comparator.comparingLong(Incident::getClosedUnixNano))
        .limit(Math.max(0, incidents.size() - kept))
        .toList();
  }

  private static boolean isClosed(Incident incident) {
    return incident.getClosedUnixNano() != 0;
  }

  /** The limits of which a tenant uses any. */
  Stream<LimitUse> limitUses(String tenant, Collection<Incident> all) {
    return all.stream()
        .collect(
            Collectors.groupingBy(one -> one.hasRule() ? ALERTS : DETECTED, Collectors.counting()))
        .entrySet()
        .stream()
        .map(count -> count.getKey().ofTenant(tenant, count.getValue(), max));
  }
}
