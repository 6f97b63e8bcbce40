package io.heliograph.alerting.notification;

import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.alerting.rulefile.RuleGroup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the rules that have gone while a receiver considers one of their alerts firing. A deploy
 * can remove a rule between two runs of the server. No evaluation reads its receipts then, so each
 * receipt names its rule, and a new leader reads them all. Confined to one thread at a time.
 */
final class RemovedRules {
  private final Receipts receipts;

  /** By key: the rules with a firing alert from an earlier epoch, at the time of their receipt. */
  private final Map<String, AlertSource> inherited = new HashMap<>();

  private long epoch;

  RemovedRules(Receipts receipts) {
    this.receipts = receipts;
  }

  /**
   * Returns a source without alerts for each removed rule, once per epoch.
   *
   * @param groups all groups that this server evaluates
   * @param isSuperseded whether this server has reported a source after the given one's time
   */
  List<AlertSource> find(
      Supplier<Stream<RuleGroup>> groups, Predicate<AlertSource> isSuperseded, long now) {
    long current = receipts.epoch();
    if (current == 0) {
      return List.of();
    }
    if (current != epoch) {
      inherited.clear();
      receipts
          .all()
          .flatMap(json -> ReceiptJson.firingRule(json).stream())
          .forEach(rule -> inherited.merge(rule.key(), rule, RemovedRules::later));
      epoch = current;
    }

    // The others stay, because a rule can also be removed before its first result.
    inherited.values().removeIf(isSuperseded);
    if (inherited.isEmpty()) {
      return List.of();
    }

    Set<String> existing = keys(groups.get());
    List<AlertSource> removed =
        inherited.values().stream()
            .filter(rule -> !existing.contains(rule.key()))
            .map(rule -> rule.endedAt(Math.max(now, rule.unixMillis() + 1)))
            .toList();
    inherited.keySet().retainAll(existing);
    return removed;
  }

  private static AlertSource later(AlertSource first, AlertSource second) {
    return first.unixMillis() >= second.unixMillis() ? first : second;
  }

  private Set<String> keys(Stream<RuleGroup> groups) {
    Set<String> names =
        inherited.values().stream().map(AlertSource::name).collect(Collectors.toSet());
    return groups
        .flatMap(group ->
            group.rules().stream()
                .filter(rule -> rule instanceof Rule.Alerting && names.contains(rule.name()))
                .map(group::keyOf))
        .collect(Collectors.toSet());
  }
}
