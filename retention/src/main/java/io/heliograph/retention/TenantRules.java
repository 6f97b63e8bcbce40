package io.heliograph.retention;

import com.google.common.collect.Comparators;
import com.google.common.collect.Streams;
import io.heliograph.api.v1.KeptTrace;
import io.heliograph.api.v1.RetentionRule;
import io.heliograph.retention.DelayedDocuments.History;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A tenant's rules and kept traces at one time. Immutable.
 *
 * <p>An item is removed only if every set of rules that was saved during the delay would remove it.
 * So a change that keeps more takes effect at once, and any other can be undone without loss.
 *
 * @param nowUnixNanos the trusted time
 * @param sloSelectors the series that no rule removes, because SLOs read them
 * @param storeWarnings why documents may be missing
 */
record TenantRules(
    RetentionLimits limits,
    long nowUnixNanos,
    List<History<Saved>> rules,
    List<History<KeptTrace>> traces,
    List<String> sloSelectors,
    List<String> storeWarnings) {

  /** A rule as it was saved, and as it was parsed. */
  record Saved(RetentionRule message, Rule rule) {}

  /** The policy that the planner executes. */
  Policy inForce(RuleSignal signal) {
    return policy(
        signal,
        rules.stream().flatMap(this::versions).toList(),
        rules.stream().flatMap(history -> settled(history).stream()).toList());
  }

  private Stream<Rule> versions(History<Saved> history) {
    return history.contents().map(saved -> saved.rule.within(limits));
  }

  /** The version with the longest period, if all versions in force select the same items. */
  private Optional<Rule> settled(History<Saved> history) {
    List<Rule> versions = versions(history).toList();
    return versions.stream()
        .max(Comparator.comparing(Rule::period))
        .filter(_ -> history.coversDelay() && versions.size() == history.inForce().size())
        .filter(
            rule -> versions.stream().allMatch(other -> other.covers(rule) && rule.covers(other)));
  }

  /** The newest version of each rule, by name. The caller may change the map. */
  Map<String, Rule> saved() {
    Map<String, Rule> saved = new TreeMap<>();
    for (History<Saved> history : rules) {
      history.newest().content().ifPresent(it -> saved.put(history.name(), it.rule.within(limits)));
    }
    return saved;
  }

  /** The policy once the delay of all changes has ended. */
  Policy settling(RuleSignal signal, Collection<Rule> saved) {
    return policy(signal, saved, saved);
  }

  private Policy policy(RuleSignal signal, Collection<Rule> keeping, Collection<Rule> expiring) {
    Policy policy =
        new Policy(
            signal,
            limits.retention(signal),
            keeping.stream()
                .filter(rule -> rule.signal() == signal || rule.signal() == RuleSignal.TRACES)
                .distinct()
                .toList(),
            expiring.stream().filter(rule -> rule.signal() == signal).distinct().toList());
    return signal == RuleSignal.METRICS ? policy.protecting(sloSelectors) : policy;
  }

  /** The last time at which a change of the rules took effect. */
  long changedUnixNanos() {
    return rules.stream()
        .filter(History::coversDelay)
        .mapToLong(history -> history.inForce().getLast().info().changedUnixNanos())
        .map(changed -> changed + limits.delay().toNanos())
        .max()
        .orElse(0);
  }

  /** The traces that users keep, and those whose release is pending. */
  Stream<KeptTrace> keptTraces() {
    return traces.stream()
        .flatMap(History::contents)
        .filter(trace -> trace.getUntilUnixNano() > nowUnixNanos);
  }

  /** The age until which a store must not drop whole partitions. */
  Duration expiry(RuleSignal signal) {
    return keptTraces()
        .filter(_ -> signal != RuleSignal.METRICS)
        .map(this::lifetime)
        .reduce(inForce(signal).longest(), Comparators::max);
  }

  /** Rounded up, because stores measure age from the receive time, and to change it rarely. */
  private Duration lifetime(KeptTrace trace) {
    Duration exact = Duration.ofNanos(trace.getUntilUnixNano() - trace.getStartUnixNano());
    return limits.bounded(RuleSignal.TRACES, Duration.ofDays(Math.max(0, exact.toDays()) + 2));
  }

  /**
   * The reasons why some rule or kept trace may be unknown. Nothing is removed while there are any.
   */
  List<String> readErrors() {
    return Streams.concat(
            rules.stream().flatMap(History::readErrors),
            traces.stream().flatMap(History::readErrors),
            storeWarnings.stream())
        .toList();
  }
}
