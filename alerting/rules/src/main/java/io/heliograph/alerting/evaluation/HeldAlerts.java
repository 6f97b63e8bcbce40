package io.heliograph.alerting.evaluation;

import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps a rule's alerts active while their results may be missing only because the data is
 * incomplete. Confined to the group's thread.
 */
final class HeldAlerts {

  /** A corrupt partition can warn for weeks, and an alert that never ends hides the next event. */
  private static final Duration HOLD_MAX = Duration.ofDays(1);

  /**
   * The state of one active alert.
   *
   * @param initialWarnings the warnings present when the alert became active; these gaps did not
   *     hide its result
   * @param seenAt the last evaluation in which it had a result
   */
  private record AlertState(Set<String> initialWarnings, long seenAt) {}

  private Map<Labels, AlertState> known = Map.of();

  /**
   * Adds the alerts that are held to the results of an evaluation.
   *
   * @param active the alerts that were pending and firing before this evaluation
   * @param holdDuration the rule's {@code for}: a pending alert does not fire without a result
   */
  List<Alert> addTo(
      List<Alert> results,
      Set<String> warnings,
      List<Alert> active,
      Duration holdDuration,
      long now) {
    Map<Labels, AlertState> next = new HashMap<>();
    Set<Labels> wereActive = active.stream().map(Alert::labels).collect(Collectors.toSet());
    for (Alert result : results) {
      Labels labels = result.labels();
      Set<String> initial =
          wereActive.contains(labels) ? known(labels, now).initialWarnings : warnings;
      next.put(labels, new AlertState(initial, now));
    }
    List<Alert> all = new ArrayList<>(results);
    for (Alert alert : active) {
      AlertState state = known(alert.labels(), now);
      if (next.putIfAbsent(alert.labels(), state) == null
          && !state.initialWarnings.containsAll(warnings)
          && now - state.seenAt < HOLD_MAX.toMillis()
          && (alert.isFiring() || now - alert.activeAt() < holdDuration.toMillis())) {
        all.add(alert);
      }
    }
    known = next;
    return all;
  }

  /** Alerts that were restored after a restart have no state yet. */
  private AlertState known(Labels labels, long now) {
    return known.getOrDefault(labels, new AlertState(Set.of(), now));
  }
}
