package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.delivery.ReceiverTrial;
import io.heliograph.alerting.message.Message;
import io.heliograph.alerting.notification.NotifierConfig;
import io.heliograph.alerting.notification.ReceiverDraft;
import io.heliograph.alerting.preview.Firings;
import io.heliograph.alerting.query.Expression;
import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.api.v1.AlertReceiver;
import io.heliograph.api.v1.AlertRule;
import io.heliograph.api.v1.PreviewRuleResponse;
import io.heliograph.api.v1.PreviewedSeries;
import io.heliograph.api.v1.TestReceiverResponse;
import io.heliograph.promql.evaluation.Steps;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.alert.AlertDocuments;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.AlertTrials;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.query.call.Answers;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;

/** Tries out rules and receivers before people rely on them. Thread-safe. */
public final class RuleTrials implements AlertTrials {

  private static final int SERIES_MAX = 100;
  private static final int STEPS_MAX = 10_000;
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final Duration PATIENCE = Duration.ofSeconds(9);

  private final AlertQueries queries;
  private final NotifierConfig notifier;
  private final BinaryOperator<String> secrets;
  private final InstantSource clock;

  /**
   * @param notifier has everything but the addresses
   * @param secrets puts the values of a tenant's secrets where a text names them
   */
  public RuleTrials(
      AlertQueries queries,
      NotifierConfig notifier,
      BinaryOperator<String> secrets,
      InstantSource clock) {
    this.queries = queries;
    this.notifier = notifier;
    this.secrets = secrets;
    this.clock = clock;
  }

  @Override
  public PreviewRuleResponse preview(Call call, AlertRule rule, TimeRange range) {
    Rule.Alerting alerting = read(rule);
    Steps steps = steps(alerting.expression(), AlertMessages.interval(rule), range);
    Set<String> warnings = new LinkedHashSet<>();
    List<ValueSeries> found =
        StoreQueries.evaluate(queries, call, alerting.expression(), steps, warnings);
    Firings firings = new Firings(steps.interval(), alerting.holdDuration());
    List<PreviewedSeries> series = new ArrayList<>();
    int alerts = 0;
    for (ValueSeries one : found) {
      PreviewedSeries previewed = previewed(one, firings);
      alerts += previewed.getFiringCount();
      series.add(previewed);
    }
    // The order of labels stays among those with alerts, and among those without.
    series.sort(Comparator.comparing(one -> one.getFiringCount() == 0));
    return PreviewRuleResponse.newBuilder()
        .addAllSeries(series.subList(0, Math.min(SERIES_MAX, series.size())))
        .setSeriesTotal(series.size())
        .setAlertCount(alerts)
        .setStatistics(Answers.statistics(List.copyOf(warnings), call.budget().statistics()))
        .build();
  }

  private static Rule.Alerting read(AlertRule rule) {
    try {
      var _ = AlertMessages.interval(rule);
      return AlertMessages.draft(rule).rule();
    } catch (IllegalArgumentException e) {
      throw ApiErrors.invalid("rule", String.valueOf(e.getMessage()));
    }
  }

  /** The times of the rule's evaluations, or fewer if those are too many. */
  private static Steps steps(Expression expression, Duration interval, TimeRange range) {
    long start = range.startUnixNanos() / NANOS_PER_MILLI;
    long end = range.endUnixNanos() / NANOS_PER_MILLI;
    long least =
        expression.language() == Language.TRACEQL
            ? Math.max(interval.toMillis(), AlertQueries.SPAN_WINDOW_MILLIS)
            : interval.toMillis();
    long step = least * Math.max(1, Math.ceilDiv(end - start, least * STEPS_MAX));
    long first = Math.ceilDiv(start, step) * step;
    return Steps.between(first, Math.max(first, end), step);
  }

  private static PreviewedSeries previewed(ValueSeries series, Firings firings) {
    PreviewedSeries.Builder previewed =
        PreviewedSeries.newBuilder()
            .putAllLabels(series.labels().with(Labels.METRIC_NAME, "").toMap());
    for (Firings.Firing firing : firings.of(series.unixMillis())) {
      previewed.addFiring(
          io.heliograph.api.v1.TimeRange.newBuilder()
              .setStartUnixNano(firing.startUnixMillis() * NANOS_PER_MILLI)
              .setEndUnixNano(firing.endUnixMillis() * NANOS_PER_MILLI));
    }
    return previewed.build();
  }

  @Override
  public void check(String kind, String json) {
    switch (kind) {
      case AlertDocuments.RULE -> {
        var _ = AlertDocuments.rule(json);
      }
      case AlertDocuments.RECEIVER -> {
        ReceiverMessages.checkSaved(AlertDocuments.receiver(json));
      }
      case AlertDocuments.SILENCE -> {
        var _ = AlertMessages.silence("", AlertDocuments.silence(json));
      }
      default -> {
        // Everybody may keep what he likes.
      }
    }
  }

  @Override
  public TestReceiverResponse test(String tenant, AlertReceiver receiver)
      throws InterruptedException {
    long start = System.nanoTime();
    try {
      ReceiverDraft draft =
          ReceiverMessages.receiver(receiver, text -> secrets.apply(tenant, text));
      Message test =
          Message.test(
              notifier.externalLabels(), ServerRules.pages(notifier, tenant), clock.millis());
      ReceiverTrial trial = ReceiverTrial.run(draft.destination(), test, notifier.tls(), PATIENCE);
      return TestReceiverResponse.newBuilder()
          .setDelivered(trial.isDelivered())
          .setAnswer(trial.answer())
          .setElapsedNanos(System.nanoTime() - start)
          .build();
    } catch (IllegalArgumentException e) {
      throw ApiErrors.invalid("receiver", String.valueOf(e.getMessage()));
    }
  }
}
