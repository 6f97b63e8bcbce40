package io.heliograph.alerting.evaluation;

import io.heliograph.alerting.query.InstantQueries;
import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.query.PastQuery;
import io.heliograph.alerting.query.PromqlExpression;
import io.heliograph.alerting.query.QueryResult;
import io.heliograph.alerting.query.RuleExpression;
import io.heliograph.alerting.query.RuleMemory;
import io.heliograph.alerting.query.SeriesAccess;
import io.heliograph.alerting.query.StoreExpression;
import io.heliograph.alerting.query.StoreQuery;
import io.heliograph.alerting.query.VectorSample;
import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the query of one rule, and keeps its alerts from ending for reasons other than their
 * condition: a change in the number of replicas, or incomplete data. Confined to the group's
 * thread.
 */
final class RuleInput {

  private static final Logger log = LoggerFactory.getLogger(RuleInput.class);

  private final Rule rule;
  private final Duration interval;
  private final ReplicaLabels replicas;
  private HeldAlerts held = new HeldAlerts();
  private @Nullable StoreQuery storeQuery;

  /** The warnings of the last query. */
  private Set<String> warnings = Set.of();

  /** That of the store query. */
  private RuleMemory memory;

  /** The notices of the last query. */
  private Set<String> notices = Set.of();

  /** The time of the last query; 0 before the first. */
  private long queriedAt;

  RuleInput(Rule rule, Duration interval, RuleMemory memory) {
    this.memory = memory;
    this.rule = rule;
    this.interval = interval;
    this.replicas = new ReplicaLabels(rule.writtenLabels().keySet());
  }

  /** Continues with the state of the rule that this one replaces. */
  void takeOver(RuleInput earlier) {
    replicas.takeOver(earlier.replicas);
    held = earlier.held;
    queriedAt = earlier.queriedAt;
    if (rule.expression().equals(earlier.rule.expression()) && interval.equals(earlier.interval)) {
      storeQuery = earlier.storeQuery;
      memory = earlier.memory;
    }
  }

  void release() {
    memory.use(0);
  }

  /**
   * The results of the rule's query.
   *
   * @param alerts the alerts of the rule before this evaluation
   */
  List<VectorSample> query(InstantQueries queries, long unixMillis, List<Alert> alerts) {
    QueryResult result = run(queries, unixMillis, alerts);
    long previous = queriedAt == 0 ? unixMillis - interval.toMillis() : queriedAt;
    warnings = result.warnings();
    notices = result.notices();
    queriedAt = unixMillis;
    if (rule instanceof Rule.Recording || rule.expression().language() != Language.PROMQL) {
      return result.samples();
    }
    return replicas.stabilize(
        result.samples(), active(alerts), new RepeatedQuery(rule, queries, unixMillis, previous));
  }

  private QueryResult run(InstantQueries queries, long unixMillis, List<Alert> alerts) {
    return switch (rule.expression()) {
      case PromqlExpression promql -> queries.query(promql, unixMillis, Set.of());
      case StoreExpression other ->
          open(() -> queries.open(other, interval, memory), alerts).evaluate(unixMillis);
    };
  }

  /** As {@link SeriesAccess#openPast}. */
  Optional<PastQuery> openPast(SeriesAccess series, List<Alert> alerts) {
    return switch (rule.expression()) {
      case PromqlExpression promql -> series.openPast(promql);
      case StoreExpression other -> open(() -> series.open(other, interval, memory), alerts).past();
    };
  }

  private StoreQuery open(Supplier<StoreQuery> opener, List<Alert> alerts) {
    if (storeQuery == null) {
      storeQuery = opener.get();
      storeQuery.resume(seriesOf(active(alerts)));
    }
    return storeQuery;
  }

  /** The series of alerts, with their activation times. A label of the rule may hide a series'. */
  private Map<Labels, Long> seriesOf(List<Alert> active) {
    List<String> added = new ArrayList<>(rule.writtenLabels().keySet());
    if (added.stream().anyMatch(rule.expression().text()::contains)) {
      return Map.of();
    }
    added.add(Alert.NAME_LABEL);
    return active.stream()
        .collect(
            Collectors.toMap(alert -> alert.labels().without(added), Alert::activeAt, Math::max));
  }

  /** The rule's error if the last query had warnings or notices. */
  Optional<String> problem() {
    List<String> parts = new ArrayList<>(new TreeSet<>(notices));
    if (!warnings.isEmpty()) {
      parts.addFirst("incomplete data: " + String.join("; ", new TreeSet<>(warnings)));
    }
    return parts.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", parts));
  }

  /**
   * The alerts of the last query, plus the alerts that stay active because the data was incomplete.
   *
   * @param alerts the alerts of the rule before this evaluation
   */
  List<Alert> withHeld(List<Alert> results, List<Alert> alerts, Duration holdDuration, long now) {
    return held.addTo(results, warnings, active(alerts), holdDuration, now);
  }

  private static List<Alert> active(List<Alert> alerts) {
    return alerts.stream().filter(alert -> !alert.isResolved()).toList();
  }

  private record RepeatedQuery(Rule rule, InstantQueries queries, long time, long previous)
      implements ReplicaLabels.Probe {

    @Override
    public List<Labels> now(Set<String> names) {
      return at(time, names);
    }

    @Override
    public List<Labels> before(Set<String> names) {
      return at(previous, names);
    }

    private List<Labels> at(long unixMillis, Set<String> names) {
      try {
        return queries
            .query(RuleExpression.parse(rule.expression().text()), unixMillis, names)
            .samples()
            .stream()
            .map(VectorSample::labels)
            .toList();
      } catch (RuntimeException e) {
        if (queries.isLimit(e)) {
          throw e;
        }
        // More labels can break a join. The rule's own result is still valid.
        log.debug("cannot match the alerts of {} to series with labels {}", rule.name(), names, e);
        return List.of();
      }
    }
  }
}
