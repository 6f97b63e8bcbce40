package io.heliograph.alerting.evaluation;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Sets;
import io.heliograph.alerting.query.InstantQueries;
import io.heliograph.alerting.query.PastQuery;
import io.heliograph.alerting.query.VectorSample;
import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.alerting.rulefile.RuleGroup;
import io.heliograph.alerting.rulefile.TeamLabel;
import io.heliograph.alerting.template.AlertTemplate;
import io.heliograph.alerting.template.TemplateContext;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A rule and the state that it keeps between evaluations. Confined to the group's thread. */
final class RunningRule {

  private static final Logger log = LoggerFactory.getLogger(RunningRule.class);

  private static final String LIMIT_REMEDY =
      "Add filters, shorten the rule's range, or raise query.timeout, query.max-rows, query.max-decoded-size or query.max-memory.";

  private static final String MEMORY_REMEDY =
      "Aggregate by fewer labels, or give the server more memory.";

  private final RuleGroup group;
  private final Rule rule;
  private final RuleSettings settings;
  private final FiringSeries firingSeries;
  private final RuleInput input;
  private final RuleRoom room;
  private final ActiveAlerts alerts = new ActiveAlerts();
  private Set<Labels> series = Set.of();

  /** Null for a recording rule. */
  private @Nullable LateAlerts late;

  /** Null for an alerting rule. */
  private @Nullable LateRecords lateRecords;

  /**
   * Whether the alert state from before a restart has been restored. The series of pending alerts
   * are not written until then.
   */
  private boolean isRestored;

  private long succeededAt;

  /** When the alerts were last sent unchanged, because the rule could not be evaluated. */
  private long repeatedAt;

  private RuleStatus.Run lastRun = RuleStatus.Run.NEVER;
  private String error = "";
  private Optional<RuleStatus.Limited> limited = Optional.empty();

  /** Whether the last log message about this rule reported a failure. */
  private boolean isFailing;

  RunningRule(
      RuleGroup group, Rule rule, RuleSettings settings, RulePorts ports, boolean isRestored) {
    this.group = group;
    this.rule = rule;
    this.settings = settings;
    this.firingSeries = new FiringSeries(group, rule);
    this.input = new RuleInput(rule, group.interval(), ports.series().newMemory());
    this.room = new RuleRoom(ports.series().newMemory(), ports.alerts());
    this.isRestored = isRestored;
    if (rule instanceof Rule.Alerting alerting) {
      Optional<AlertHistory> history =
          isRestored ? Optional.empty() : Optional.of(new AlertHistory(ports.series(), settings));
      this.late = new LateAlerts(alerting, group.interval(), ports, history, settings.upgradedAt());
    } else {
      this.lateRecords = new LateRecords(rule.name(), group.interval(), group.limit(), ports);
    }
  }

  Rule rule() {
    return rule;
  }

  /** The series of the last results that were written. */
  Set<Labels> series() {
    return series;
  }

  RuleStatus status() {
    return new RuleStatus(rule, lastRun, error, alerts.all(), limited);
  }

  boolean isLimited() {
    return limited.isPresent();
  }

  /** Takes over the state of the rule that this one replaces. */
  void takeOver(RunningRule earlier) {
    series = earlier.series;
    alerts.takeOver(earlier.alerts);
    input.takeOver(earlier.input);
    if (late != null && earlier.late != null && late.canContinue(earlier.late)) {
      late = earlier.late;
    }
    if (rule.equals(earlier.rule)
        && group.interval().equals(earlier.group.interval())
        && group.limit() == earlier.group.limit()) {
      lateRecords = earlier.lateRecords;
    }
    succeededAt = earlier.succeededAt;
    repeatedAt = earlier.repeatedAt;
    limited = earlier.limited;
    isRestored = earlier.isRestored;
    var _ = room.use(alerts.all());
  }

  /** Releases the memory of a rule that is no longer evaluated. */
  void release() {
    room.release();
    input.release();
    if (late != null) {
      late.release();
    }
    if (lateRecords != null) {
      lateRecords.release();
    }
  }

  /** Evaluates the rule. Errors go to its status and do not affect other rules. */
  void evaluate(EvaluationTime time, GroupOutput output, RulePorts ports) {
    Instant start = ports.clock().instant();
    error = "";
    long limitedSince = limited.map(RuleStatus.Limited::sinceUnixMillis).orElse(time.unixMillis());
    limited = Optional.empty();
    try {
      if (rule instanceof Rule.Alerting alerting && mayHaveMissedAlerts(time)) {
        restoreFiring(alerting, time, ports);
      }
      if (settings.isShared() && succeededAt == 0 && rule instanceof Rule.Alerting alerting) {
        join(alerting, time, ports);
      }
      InstantQueries queries = new InstantQueries(output, settings.queries());
      Supplier<Optional<PastQuery>> past = () -> input.openPast(ports.series(), alerts.all());
      output.add(this, results(time, queries, past, limitedSince), time);
      if (rule instanceof Rule.Alerting alerting) {
        notifyListener(alerting, time, ports.alerts());
      }
      succeededAt = time.unixMillis();
    } catch (RuntimeException e) {
      if (output.isLimit(e)) {
        holdAtLimit(e, limitedSince, time, output);
      } else {
        fail(String.valueOf(e.getMessage()));
      }
      if (isLimited() || ports.series().isUnavailable(e)) {
        repeatAlerts(time, ports.alerts());
      }
    }
    Duration duration = Duration.between(start, ports.clock().instant());
    lastRun = new RuleStatus.Run(start.toEpochMilli(), duration.toNanos() / 1e9);
  }

  /**
   * Ends an evaluation that a query limit has prevented. A recording rule writes neither values nor
   * staleness markers. An alerting rule keeps writing its state, from which a restart or another
   * server restores its alerts.
   */
  private void holdAtLimit(
      RuntimeException failure, long since, EvaluationTime time, GroupOutput output) {
    if (rule instanceof Rule.Alerting) {
      long previous = Math.max(succeededAt, repeatedAt);
      alerts.pause(previous == 0 ? 0 : Math.max(0, time.unixMillis() - previous));
      output.add(this, alertSamples(time), time);
    }
    String origin = rule.name();
    String remedy = failure instanceof RuleRoom.FullException ? MEMORY_REMEDY : LIMIT_REMEDY;
    if (failure instanceof UnrecordedMetrics.SelectedException selected) {
      origin = selected.origin();
      remedy = "See the error of that rule.";
    }
    limited = Optional.of(new RuleStatus.Limited(origin, since));
    String effect =
        rule instanceof Rule.Alerting ? "Its alerts keep their state." : "It records nothing.";
    fail("cannot evaluate the rule: %s. %s %s".formatted(failure.getMessage(), effect, remedy));
  }

  /** Sends the alerts unchanged, so that none expires in a receiver. */
  private void repeatAlerts(EvaluationTime time, AlertListener listener) {
    // Before the first result, a lack of alerts would resolve those that were not restored.
    boolean isStateKnown = succeededAt != 0 || alerts.all().stream().anyMatch(Alert::isFiring);
    if (isStateKnown && rule instanceof Rule.Alerting alerting) {
      notifyListener(alerting, time, listener);
      repeatedAt = time.unixMillis();
    }
  }

  /** True after a restart, and on a replica that starts a rule or has skipped evaluations. */
  private boolean mayHaveMissedAlerts(EvaluationTime time) {
    return succeededAt == 0
        ? !isRestored || settings.isShared()
        : settings.isShared() && time.unixMillis() - succeededAt >= 2 * group.interval().toMillis();
  }

  private void restoreFiring(Rule.Alerting alerting, EvaluationTime time, RulePorts ports) {
    try {
      AlertHistory history = new AlertHistory(ports.series(), settings);
      List<Alert> firing =
          isRestored
              ? history.firingNow(alerting, firingSeries, time.queryMillis(), group.interval())
              : history.firingBeforeRestart(alerting, firingSeries, time.queryMillis());
      InstantQueries queries = new InstantQueries(ports.series(), settings.queries());
      AlertResults results = new AlertResults(alerting, settings, queries, time.unixMillis());
      room.admit(alerts.all(), firing, Alert::labels, (alert, _) -> results.annotated(alert))
          .alerts()
          .forEach(alerts::restoreFiring);
      // Without staleness markers, the next restart would restore an alert that resolves now.
      series =
          Stream.concat(series.stream(), alertSamples(time).stream().map(RuleSample::labels))
              .collect(Collectors.toSet());
    } catch (RuntimeException e) {
      if (ports.series().isUnavailable(e) || ports.series().isLimit(e)) {
        throw e;
      }
      log.warn(
          "restoring firing alerts failed; their state is reset: {} in {}: {}",
          rule.name(),
          group.key(),
          e.getMessage());
    }
  }

  private List<RuleSample> alertSamples(EvaluationTime time) {
    return Stream.concat(
            alerts.samples(time.queryMillis(), isRestored).stream(),
            firingSeries.samples(alerts.all(), time.queryMillis()).stream())
        .toList();
  }

  /** Adopts another server's active alerts, so that they fire at the same time on both. */
  private void join(Rule.Alerting alerting, EvaluationTime time, RulePorts ports) {
    Map<Labels, Long> active =
        new AlertHistory(ports.series(), settings)
            .activeNow(alerting, time.queryMillis(), group.interval());
    alerts.join(active);
    isRestored |= !active.isEmpty();
  }

  /** Logs when the rule starts failing and when it recovers. */
  void logChange() {
    boolean failsNow = !error.isEmpty();
    if (failsNow && !isFailing) {
      log.warn("rule evaluation failed: {} in {}: {}", rule.name(), group.key(), error);
    } else if (!failsNow && isFailing) {
      log.info("rule evaluation recovered: {} in {}", rule.name(), group.key());
    }
    isFailing = failsNow;
  }

  /** Records the error of the last evaluation. */
  void fail(String problem) {
    error = problem;
  }

  /** Records that the results of the last evaluation were written. */
  void confirm(Set<Labels> written) {
    if (lateRecords != null) {
      lateRecords.ended(Sets.difference(series, written));
    }
    series = written;
  }

  private List<RuleSample> results(
      EvaluationTime time,
      InstantQueries queries,
      Supplier<Optional<PastQuery>> past,
      long limitedSince) {
    return switch (rule) {
      case Rule.Recording recording -> {
        requireNonNull(lateRecords).begin(time, past);
        List<VectorSample> vector = query(time, queries);
        room.reserve(vector);
        Function<VectorSample, String> teams = teams(queries, time);
        Function<VectorSample, Labels> labels =
            sample -> labelled(recording, sample.labels(), teams.apply(sample));
        List<RuleSample> samples = recorded(vector, time, labels);
        lateRecords.correct(series, labels).ifPresent(this::fail);
        yield samples;
      }
      case Rule.Alerting alerting -> {
        requireNonNull(late).begin(time, past);
        updateAlerts(alerting, late, time, queries, limitedSince);
        yield alertSamples(time);
      }
    };
  }

  private List<VectorSample> query(EvaluationTime time, InstantQueries queries) {
    List<VectorSample> vector = input.query(queries, time.queryMillis(), alerts.all());
    input.problem().ifPresent(this::fail);
    return vector;
  }

  private void updateAlerts(
      Rule.Alerting alerting,
      LateAlerts missed,
      EvaluationTime time,
      InstantQueries queries,
      long limitedSince) {
    AlertResults results = new AlertResults(alerting, settings, queries, time.unixMillis());
    List<VectorSample> current = query(time, queries);
    missed.evaluate(alerts.all(), results::labels).ifPresent(this::fail);
    List<VectorSample> vector = missed.addTo(current, results::labels);

    RuleRoom.Admitted admitted =
        room.admit(
            alerts.all(),
            vector,
            results::labels,
            (sample, labels) -> missed.backdated(results.alert(sample, labels)));
    List<Alert> active =
        input.withHeld(admitted.alerts(), alerts.all(), alerting.holdDuration(), time.unixMillis());
    alerts.update(alerting, active, time.unixMillis(), group.limit());
    missed.end(alerts.all());

    if (admitted.omitted() > 0) {
      limited = Optional.of(new RuleStatus.Limited(rule.name(), limitedSince));
      fail(
          "%d of the rule's %d results have no alert, because they do not fit into the memory of rules. %s"
              .formatted(admitted.omitted(), vector.size(), MEMORY_REMEDY));
    }
  }

  /** Chooses the team of each recorded series. No other label of a recording rule is a template. */
  private Function<VectorSample, String> teams(InstantQueries queries, EvaluationTime time) {
    if (!TeamLabel.isTemplate(TeamLabel.of(rule))) {
      return _ -> TeamLabel.of(rule);
    }
    AlertTemplate template = AlertTemplate.parse(TeamLabel.of(rule));
    TemplateContext context = AlertResults.context(settings, queries, time.unixMillis());
    return sample -> template.expand(sample, context);
  }

  private List<RuleSample> recorded(
      List<VectorSample> vector, EvaluationTime time, Function<VectorSample, Labels> labels) {
    List<RuleSample> samples =
        vector.stream()
            .map(sample -> new RuleSample(labels.apply(sample), time.queryMillis(), sample.value()))
            .toList();
    Set<Labels> distinct = new HashSet<>();
    samples.forEach(sample -> distinct.add(sample.labels()));
    if (distinct.size() < samples.size()) {
      throw new UnusableResultException(
          "vector contains metrics with the same labelset after applying rule labels");
    }
    if (group.limit() > 0 && samples.size() > group.limit()) {
      throw new UnusableResultException(
          "exceeded limit of %d with %d series".formatted(group.limit(), samples.size()));
    }
    return samples;
  }

  private static Labels labelled(Rule.Recording recording, Labels labels, String team) {
    Map<String, String> all = TeamLabel.inherited(labels, team);
    all.put(Labels.METRIC_NAME, recording.name());
    all.putAll(recording.writtenLabels());
    all.put(TeamLabel.NAME, team);
    return Labels.of(all);
  }

  private void notifyListener(Rule.Alerting alerting, EvaluationTime time, AlertListener listener) {
    long interval = group.interval().toMillis();
    long notifiedAt = Math.max(succeededAt, repeatedAt);
    long previous = notifiedAt == 0 ? time.unixMillis() - interval : notifiedAt;
    List<Alert> reported =
        alerts.all().stream().filter(alert -> alert.isFiring() || alert.isResolved()).toList();
    Set<Labels> pending =
        alerts.all().stream()
            .filter(alert -> alert.phase() instanceof Alert.Phase.Pending)
            .map(Alert::labels)
            .collect(Collectors.toSet());
    listener.onAlerts(
        new RuleAlerts(group, alerting, previous, time.unixMillis(), reported, pending));
  }

  /**
   * Reports the firing alerts as resolved, because the rule is no longer evaluated.
   *
   * @return releases their memory, which the listener needs for as long as it keeps them
   */
  Runnable end(long unixMillis, AlertListener listener) {
    List<Alert> ended =
        alerts.all().stream()
            .filter(Alert::isFiring)
            .map(alert -> alert.resolved(unixMillis))
            .toList();
    if (rule instanceof Rule.Alerting alerting && !ended.isEmpty()) {
      listener.onAlerts(
          new RuleAlerts(group, alerting, unixMillis - 1, unixMillis, ended, Set.of()));
      var _ = room.use(ended);
    }
    return room::release;
  }

  /** Restores the activation times that alerts had before the restart. */
  void restore(long unixMillis, RulePorts ports) {
    if (!isRestored && rule instanceof Rule.Alerting alerting) {
      try {
        alerts.restore(new AlertHistory(ports.series(), settings).activeAt(alerting, unixMillis));
      } catch (RuntimeException e) {
        // The alerts start over, as if they had no history.
        log.warn(
            "restoring alerts from history failed; their state is reset: {} in {}",
            rule.name(),
            group.key(),
            e);
      }
    }
    isRestored = true;
  }
}
