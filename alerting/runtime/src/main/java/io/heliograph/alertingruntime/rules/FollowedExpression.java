package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.query.Unusual;
import io.heliograph.detection.gauge.GaugeModel;
import io.heliograph.promql.evaluation.Steps;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.query.call.Call;
import io.heliograph.query.usual.UsualValues;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The usual values of the series of a rule's expression: learned from stored data when the rule is
 * evaluated first, and followed from then on. Thread-safe.
 */
final class FollowedExpression {

  /** A series that had no value for so long has ended. */
  private static final long ENDED_MILLIS = Duration.ofDays(1).toMillis();

  private final String text;
  private final Map<Labels, Followed> series = new HashMap<>();

  /** Up to when values are learned; 0 before the first evaluation. */
  private long learnedUnixMillis;

  private static final class Followed {
    final GaugeModel model = new GaugeModel(UsualValues.STEP_SECONDS);
    long lastUnixMillis;
  }

  FollowedExpression(String text) {
    this.text = text;
  }

  /**
   * The values at a time, no earlier than the previous call's, that are alerts.
   *
   * @param warnings gets what the answer lacks, a sentence each; then nothing is learned
   */
  synchronized List<ValueSeries> unusual(
      AlertQueries queries,
      Call call,
      Unusual condition,
      long unixMillis,
      Collection<String> warnings) {
    List<ValueSeries> seen =
        UnusualValues.checked(queries.promql(call, text, Steps.at(unixMillis), warnings));
    Optional<Steps> due =
        learnedUnixMillis == 0
            ? Optional.of(UsualValues.history(unixMillis, unixMillis))
            : UsualValues.next(learnedUnixMillis, unixMillis);
    if (due.isPresent()) {
      List<ValueSeries> values = queries.promql(call, text, due.get(), warnings);
      if (warnings.isEmpty()) {
        learn(values, unixMillis);
      }
    }
    return seen.stream()
        .filter(one ->
            UnusualValues.isAlert(
                condition,
                Optional.ofNullable(series.get(one.labels()))
                    .flatMap(known -> known.model.usual(unixMillis / 1_000)),
                one.values()[0]))
        .toList();
  }

  private void learn(List<ValueSeries> values, long unixMillis) {
    for (ValueSeries one : values) {
      long last = one.unixMillis()[one.unixMillis().length - 1];
      if (last > unixMillis - ENDED_MILLIS) {
        Followed followed = series.computeIfAbsent(one.labels(), labels -> new Followed());
        for (int i = 0; i < one.values().length; i++) {
          followed.model.learn(one.unixMillis()[i] / 1_000, one.values()[i]);
        }
        followed.lastUnixMillis = last;
      }
    }
    series.values().removeIf(one -> one.lastUnixMillis <= unixMillis - ENDED_MILLIS);
    learnedUnixMillis = unixMillis - 1;
  }
}
