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
 * Since when alerts were active before a restart, as their series tell. An alert that was held goes
 * on from there, without the time that the server was away.
 */
final class AlertHistory {

  /** For so long no server may hold the lease, so that no results are written. */
  private static final Duration TAKEOVER = Duration.ofMinutes(1);

  private final SeriesAccess access;
  private final RuleSettings settings;

  AlertHistory(SeriesAccess access, RuleSettings settings) {
    this.access = access;
    this.settings = settings;
  }

  /**
   * The alerts that were active within the outage tolerance, by their labels, with the time since
   * when they shall count as active.
   *
   * @param now of the evaluation after which they are restored, in unix milliseconds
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
   * The alerts that another server has written as active in its last evaluation, by their labels,
   * with the time since when they are.
   *
   * @param interval between two evaluations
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
   * @param since an alert's time, from when it became active and when it was last written
   */
  private Map<Labels, Long> read(
      Rule.Alerting rule, long from, long now, LongBinaryOperator since) {
    Map<Labels, Long> active = new HashMap<>();
    try (SeriesAccess.Reading reading = access.begin()) {
      reading
          .series()
          .select(
              matchers(rule),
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

  /** Conditions on the labels that all alerts of the rule have in common. */
  private static List<LabelMatcher> matchers(Rule.Alerting rule) {
    List<LabelMatcher> matchers = new ArrayList<>();
    matchers.add(equal(Labels.METRIC_NAME, ActiveAlerts.SINCE_METRIC));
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
   * @param hold how long alerts are held, in milliseconds
   * @param activeAt since when the alert was active
   * @param downAt when the server saw it last
   */
  private long activeAt(long hold, long activeAt, long downAt, long now) {
    long grace = settings.gracePeriod().toMillis();
    long left = hold - (downAt - activeAt);
    if (left <= 0) {
      return activeAt;
    }
    return left < grace ? now + grace - hold : activeAt + now - downAt;
  }
}
