package io.heliograph.alerting.evaluation;

import io.heliograph.alerting.query.SeriesAccess;
import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.Staleness;
import io.heliograph.promql.syntax.LabelMatcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongBinaryOperator;

/**
 * Reads the state of alerts before a restart from their stored series. A pending alert continues
 * where it was; the downtime does not count towards its hold duration.
 */
final class AlertHistory {

  /** The longest time that the cluster may be without a leader, so that no results are written. */
  private static final Duration TAKEOVER = Duration.ofMinutes(1);

  private final SeriesAccess access;
  private final RuleSettings settings;

  AlertHistory(SeriesAccess access, RuleSettings settings) {
    this.access = access;
    this.settings = settings;
  }

  /**
   * Returns the adjusted activation times of the alerts that were active within the outage
   * tolerance, by labels.
   *
   * @param now the time of the evaluation after which they are restored, in unix milliseconds
   */
  Map<Labels, Long> activeAt(Rule.Alerting rule, long now) {
    if (rule.holdDuration().compareTo(settings.gracePeriod()) < 0) {
      return Map.of();
    }
    long hold = rule.holdDuration().toMillis();
    return read(
        rule,
        now - settings.outageTolerance().toMillis(),
        now,
        (activeAt, downAt) -> activeAt(hold, activeAt, downAt, now));
  }

  /**
   * Returns the activation times of the alerts that another server wrote as active in its last
   * evaluation, by labels.
   *
   * @param interval the time between two evaluations
   */
  Map<Labels, Long> activeNow(Rule.Alerting rule, long now, Duration interval) {
    return read(
        rule, now - interval.plus(TAKEOVER).toMillis(), now, (activeAt, seenAt) -> activeAt);
  }

  /**
   * The alerts that were firing before a restart, without annotations. {@code keep_firing_for}
   * extends the outage tolerance.
   */
  List<Alert> firingBeforeRestart(Rule.Alerting rule, FiringSeries series, long now) {
    long lookback =
        Math.max(settings.outageTolerance().toMillis(), rule.keepFiringFor().toMillis());
    return firing(rule, series, now - lookback, now);
  }

  /** The alerts that were firing in the lease holder's last evaluation, without annotations. */
  List<Alert> firingNow(Rule.Alerting rule, FiringSeries series, long now, Duration interval) {
    return firing(rule, series, now - interval.plus(TAKEOVER).toMillis(), now);
  }

  /**
   * The alerts that have fired in a range, each with the time at which it last did or resolved.
   *
   * @throws RuntimeException if some may be missing
   */
  Map<Labels, Long> lastFired(Rule.Alerting rule, long from, long to) {
    List<LabelMatcher> matchers = matchers(rule, ActiveAlerts.STATE_METRIC);
    matchers.add(equal(ActiveAlerts.STATE_LABEL, "firing"));
    List<String> added = List.of(Labels.METRIC_NAME, ActiveAlerts.STATE_LABEL);

    Map<Labels, Long> fired = new HashMap<>();
    try (SeriesAccess.Reading reading = access.begin()) {
      reading
          .series()
          .select(
              matchers,
              from,
              to,
              one -> {
                int last = one.floats().size() - 1;
                if (last >= 0) {
                  fired.merge(one.labels().without(added), one.floats().time(last), Math::max);
                }
              });
      LateData.requireComplete(reading.warnings());
    }
    return fired;
  }

  private List<Alert> firing(Rule.Alerting rule, FiringSeries series, long from, long now) {
    List<Alert> firing = series.read(access, from, now);
    if (firing.isEmpty()) {
      return firing;
    }
    Map<Labels, Long> active = read(rule, from, now, (activeAt, _) -> activeAt);
    return firing.stream()
        .map(alert -> {
          // ALERTS_FOR_STATE has whole seconds: prefer the exact time if the two agree.
          long exact = alert.phase().since() - rule.holdDuration().toMillis();
          long stored = active.getOrDefault(alert.labels(), exact);
          return alert.activeSince(stored / 1000 == exact / 1000 ? exact : stored);
        })
        .toList();
  }

  /**
   * The alerts that were active when they were last written between the two times.
   *
   * @param since computes an alert's time from its activation time and its last sample's time
   */
  private Map<Labels, Long> read(
      Rule.Alerting rule, long from, long now, LongBinaryOperator since) {
    Map<Labels, Long> active = new HashMap<>();
    try (SeriesAccess.Reading reading = access.begin()) {
      reading
          .series()
          .select(
              matchers(rule, ActiveAlerts.SINCE_METRIC),
              from,
              now,
              series -> {
                FloatSamples samples = series.floats();
                int last = samples.size() - 1;
                if (last >= 0 && !Staleness.isMarker(samples.value(last))) {
                  active.put(
                      series.labels().with(Labels.METRIC_NAME, ""),
                      since.applyAsLong((long) (samples.value(last) * 1e3), samples.time(last)));
                }
              });
    }
    return active;
  }

  /** Matchers for the labels that all alerts of the rule share. */
  private static List<LabelMatcher> matchers(Rule.Alerting rule, String metric) {
    List<LabelMatcher> matchers = new ArrayList<>();
    matchers.add(equal(Labels.METRIC_NAME, metric));
    matchers.add(equal(Alert.NAME_LABEL, rule.name()));
    rule.writtenLabels()
        .forEach((name, text) -> {
          if (!text.contains("{{") && !name.equals(Alert.NAME_LABEL)) {
            matchers.add(equal(name, text));
          }
        });
    return matchers;
  }

  private static LabelMatcher equal(String name, String value) {
    return new LabelMatcher(name, LabelMatcher.Kind.EQUAL, value);
  }

  /**
   * @param hold the hold duration, in milliseconds
   * @param activeAt when the alert became active
   * @param downAt when the server last saw the alert
   */
  private long activeAt(long hold, long activeAt, long downAt, long now) {
    long grace = settings.gracePeriod().toMillis();
    long remainingHold = hold - (downAt - activeAt);
    if (remainingHold <= 0) {
      return activeAt;
    }
    return remainingHold < grace ? now + grace - hold : activeAt + now - downAt;
  }
}
