package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.query.RuleMemory;
import io.heliograph.alerting.query.StoreExpression;
import io.heliograph.alerting.query.Threshold;
import io.heliograph.analysis.clock.ClockAlerts;
import io.heliograph.analysis.clock.ClockOffsets;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.warning.Warning;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.QueryShape;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the alerts of a LogQL, TraceQL or clocks rule, for the live rule and for its preview. Each
 * value covers a window of time. Keeps state from one call to the next; confined to one thread.
 */
final class WindowedQuery {

  private static final Logger log = LoggerFactory.getLogger(WindowedQuery.class);

  /** Exporters batch spans and log records for some seconds. A rule may set another delay. */
  private static final long EXPORT_DELAY_MILLIS = 10_000;

  /** LogQL windows that overlap by this much see a late record without a delay. */
  private static final long OVERLAP_MILLIS = 30_000;

  private static final long CLOCK_WINDOW_MIN_MILLIS = 60_000;

  /** Enough for a preview of 31 days in windows of a minute. */
  private static final int WINDOWS_MAX = 50_000;

  /** The fraction of the budget for finding the groups that existed before the first evaluation. */
  private static final double HISTORY_SHARE = 0.6;

  private final AlertQueries queries;
  private final ClockOffsets clocks;
  private final StoreExpression expression;
  private final Optional<Threshold> threshold;
  private final Duration interval;
  private final QueryShape shape;
  private final KnownGroups groups;
  private boolean hasReadHistory;

  /** The groups that had alerts before the first evaluation, with their activation times. */
  private Map<Labels, Long> alertingGroups = Map.of();

  /**
   * @param interval the evaluation interval of the rule
   * @param groupsMax the limit on {@link KnownGroups}
   * @param memory for those groups
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if the query is invalid
   */
  WindowedQuery(
      AlertQueries queries,
      ClockOffsets clocks,
      StoreExpression expression,
      Duration interval,
      int groupsMax,
      RuleMemory memory) {
    this.queries = queries;
    this.clocks = clocks;
    this.expression = expression;
    this.threshold = expression.condition().map(Threshold.class::cast);
    this.interval = interval;
    this.shape =
        switch (expression.language()) {
          case TRACEQL -> QueryShape.ofTraceql(expression.text(), interval);
          case CLOCKS ->
              new QueryShape(
                  Math.max(CLOCK_WINDOW_MIN_MILLIS, interval.toMillis()), QueryShape.Kind.OTHER);
          case LOGQL, PROMQL -> QueryShape.ofLogql(expression.text());
        };
    this.groups = new KnownGroups(shape.kind() == QueryShape.Kind.GROUPED_COUNT, groupsMax, memory);
  }

  /** As {@link io.heliograph.alerting.query.StoreQuery#resume}. */
  void resume(Map<Labels, Long> activeAt) {
    alertingGroups = activeAt;
  }

  /** As {@link KnownGroups#notices}, after the last call. */
  Set<String> notices() {
    return groups.notices();
  }

  /** How long exporters take to send their data. */
  long exportDelayMillis() {
    return delayMillis(EXPORT_DELAY_MILLIS);
  }

  /** Whether missing lines or spans cause alerts, as with "fewer than". */
  boolean alertsOnAbsence() {
    boolean isBelow = threshold.filter(one -> one.side() == Threshold.Side.BELOW).isPresent();
    return shape.kind() == QueryShape.Kind.ABSENCE || (isBelow && shape.kind().isCount());
  }

  /**
   * Returns the values that meet the alert condition, timestamped with their evaluation times.
   *
   * @param evaluations the evaluation times; each covers the {@link EvaluationSteps#interval}
   *     before it, even if there is only one
   * @param warnings gets the reasons why data may be missing
   * @throws SearchBudgetExceededException if a limit truncates a query
   */
  List<ValueSeries> alerts(Call call, EvaluationSteps evaluations, Collection<Warning> warnings) {
    return alertsOnAbsence()
        ? ofAbsence(call, evaluations, groups, warnings)
        : ofAnyWindow(call, evaluations, warnings);
  }

  /**
   * As {@link #alerts}, for evaluations that are repeated. A pod that started at 12:05 was not
   * missing at 12:00, so only the values of those steps make a group expected in them. A group that
   * only late data shows is also expected from now on.
   */
  List<ValueSeries> pastAlerts(Call call, EvaluationSteps steps, Collection<Warning> warnings) {
    return alertsOnAbsence()
        ? ofAbsence(call, steps, new KnownGroups(true, 0, RuleMemory.UNLIMITED), warnings)
        : ofAnyWindow(call, steps, warnings);
  }

  /** An evaluation has an alert if any window since the previous evaluation has one. */
  private List<ValueSeries> ofAnyWindow(
      Call call, EvaluationSteps evaluations, Collection<Warning> warnings) {
    boolean overlaps =
        expression.language() == Language.LOGQL
            && shape.windowMillis() >= interval.toMillis() + OVERLAP_MILLIS;
    long delay = delayMillis(overlaps ? 0 : EXPORT_DELAY_MILLIS);
    List<ValueSeries> values = values(call, covering(earlier(evaluations, delay)), warnings);
    return passing(values).stream().map(one -> at(evaluations, delay, one)).toList();
  }

  /**
   * An evaluation has an alert if both the delayed window and the newest one have it. The delayed
   * window includes data that arrived late; the newest one includes data that has just started to
   * arrive.
   */
  private List<ValueSeries> ofAbsence(
      Call call, EvaluationSteps evaluations, KnownGroups expected, Collection<Warning> warnings) {
    long delay = delayMillis(Math.min(EXPORT_DELAY_MILLIS, shape.windowMillis()));
    EvaluationSteps delayed = earlier(evaluations, delay);
    List<ValueSeries> values = values(call, delayed, warnings);
    readHistory(call, delayed.start(), values);
    List<ValueSeries> alerts = passing(withZeros(call, expected, values, delayed));
    Map<Labels, long[]> newest = new HashMap<>();
    if (!alerts.isEmpty()) {
      passing(withZeros(call, expected, values(call, evaluations, warnings), evaluations))
          .forEach(one -> newest.put(one.labels(), one.unixMillis()));
    }
    groups.remember(values, delayed);
    return alerts.stream()
        .map(one -> at(evaluations, delay, one))
        .map(one -> {
          long[] confirmed = newest.getOrDefault(one.labels(), new long[0]);
          return one.where(i -> Arrays.binarySearch(confirmed, one.unixMillis()[i]) >= 0);
        })
        .filter(one -> one.values().length > 0)
        .toList();
  }

  private long delayMillis(long byDefault) {
    return expression.delay().map(Duration::toMillis).orElse(byDefault);
  }

  private List<ValueSeries> withZeros(
      Call call, KnownGroups expected, List<ValueSeries> values, EvaluationSteps steps) {
    return shape.kind().isCount() ? expected.withZeros(values, steps, call.budget()) : values;
  }

  /** Finds the groups that stopped before the first evaluation, as far as the budget allows. */
  private void readHistory(Call call, long unixMillis, List<ValueSeries> current) {
    boolean isTotal = current.size() == 1 && current.getFirst().labels().equals(Labels.EMPTY);
    boolean isNeeded = !hasReadHistory && !isTotal && shape.kind().isCount();
    hasReadHistory = true;
    if (!isNeeded) {
      return;
    }
    EvaluationSteps history =
        covering(new EvaluationSteps(unixMillis, KnownGroups.RETENTION.toMillis(), 1));
    double allowed = call.budget().allowed();
    call.budget().allow(HISTORY_SHARE * allowed);
    try {
      List<Warning> warnings = new ArrayList<>();
      groups.remember(read(call, history, warnings), history);
      QueryLimits.check(call, warnings);
    } catch (SearchBudgetExceededException | CapacityExceededException e) {
      // A group's alert must not resolve only because its last value was not read.
      groups.expect(alertingGroups);
      log.warn(
          "cannot read the last day's groups of {}; only groups with recent data or an active alert can alert: {}",
          expression.text(),
          e.getMessage());
    } finally {
      call.budget().allow(allowed);
    }
  }

  /** Returns windows that cover all time between the evaluations. */
  private EvaluationSteps covering(EvaluationSteps evaluations) {
    if (evaluations.interval() <= shape.windowMillis()) {
      return evaluations;
    }
    long covered = evaluations.count() * evaluations.interval();
    long spacing = Math.max(shape.windowMillis(), Math.ceilDiv(covered, WINDOWS_MAX));
    int count = (int) Math.ceilDiv(covered, spacing);
    return new EvaluationSteps(evaluations.end() - (count - 1) * spacing, spacing, count);
  }

  private static EvaluationSteps earlier(EvaluationSteps steps, long millis) {
    return new EvaluationSteps(steps.start() - millis, steps.interval(), steps.count());
  }

  private List<ValueSeries> values(
      Call call, EvaluationSteps windows, Collection<Warning> warnings) {
    List<ValueSeries> values = read(call, windows, warnings);
    QueryLimits.check(call, warnings);
    return values;
  }

  /** The values, which may be truncated. */
  private List<ValueSeries> read(Call call, EvaluationSteps windows, Collection<Warning> warnings) {
    return switch (expression.language()) {
      case TRACEQL ->
          queries.traceql(call, expression.text(), windows, shape.windowMillis(), warnings);
      case CLOCKS ->
          new ClockAlerts(clocks, expression.text())
              .values(call, windows, shape.windowMillis(), warnings);
      case LOGQL, PROMQL -> queries.logql(call, expression.text(), windows, warnings);
    };
  }

  private List<ValueSeries> passing(List<ValueSeries> values) {
    return values.stream()
        .map(one -> threshold.map(it -> one.where(i -> it.isPassed(one.values()[i]))).orElse(one))
        .filter(one -> one.values().length > 0)
        .toList();
  }

  /** Moves each value to the first evaluation that sees its window; the newest value counts. */
  private static ValueSeries at(EvaluationSteps evaluations, long delay, ValueSeries windows) {
    long[] times =
        Arrays.stream(windows.unixMillis())
            .map(end -> Math.ceilDiv(end + delay - evaluations.start(), evaluations.interval()))
            .map(step -> evaluations.time((int) step))
            .toArray();
    return new ValueSeries(windows.labels(), times, windows.values())
        .where(i -> i + 1 == times.length || times[i + 1] != times[i]);
  }
}
