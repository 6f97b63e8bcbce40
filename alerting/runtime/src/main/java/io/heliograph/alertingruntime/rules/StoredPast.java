package io.heliograph.alertingruntime.rules;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.query.PastQuery;
import io.heliograph.alerting.query.PromqlExpression;
import io.heliograph.alerting.query.RuleExpression;
import io.heliograph.alerting.query.RuleMemory;
import io.heliograph.alerting.query.SloCondition;
import io.heliograph.alerting.query.StoreExpression;
import io.heliograph.analysis.clock.ClockOffsets;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.Signal;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.Shortage;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.query.cache.DataVersions;
import io.heliograph.query.call.Call;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Repeats a rule's evaluations against the stores. It learns of late data as the result cache does,
 * from the times at which the tenant's data has changed. Confined to one thread at a time.
 */
final class StoredPast implements PastQuery {
  /** Span metrics are written up to 20 s after their time. That alone must cause no repetition. */
  private static final long POINT_DELAY_MILLIS = 30_000;

  /** Finds the values that meet the rule's condition at each step. */
  @FunctionalInterface
  interface Search {
    List<ValueSeries> alerts(Call call, EvaluationSteps steps, Collection<Warning> warnings);
  }

  /** The same with the values of histograms, which a recording rule needs. */
  @FunctionalInterface
  private interface Query {
    List<SeriesValues> results(Call call, EvaluationSteps steps, Collection<Warning> warnings);
  }

  private final RuleSeries series;
  private final Signal store;
  private final long delayMillis;
  private final boolean needsAllData;
  private final Query query;
  private DataVersions versions = DataVersions.NONE;

  /** As {@link io.heliograph.alerting.query.SeriesAccess#openPast}. */
  static Optional<PastQuery> open(
      RuleSeries series,
      AlertQueries queries,
      ClockOffsets clocks,
      RuleExpression expression,
      Duration interval) {
    String text = expression.text();
    if (expression instanceof PromqlExpression promql) {
      Query query = (call, steps, warnings) -> queries.promqlValues(call, text, steps, warnings);
      boolean isShortage = Shortage.inPromql(promql.tree());
      return Optional.of(
          new StoredPast(series, Signal.METRICS, POINT_DELAY_MILLIS, isShortage, query));
    }
    // The offset of a clock is no event, and an anomaly rule needs its baselines.
    if (expression.language() == Language.CLOCKS || expression.language() == Language.PROMQL) {
      return Optional.empty();
    }

    StoreExpression stored = (StoreExpression) expression;
    Search search;
    long delay = 0;
    if (stored.condition().orElse(null) instanceof SloCondition slo) {
      search = SloRules.search(queries, slo);
      delay = POINT_DELAY_MILLIS;
    } else if (stored.isInstant()) {
      search = (call, steps, warnings) -> queries.logql(call, text, steps, warnings);
    } else {
      WindowedQuery query =
          new WindowedQuery(queries, clocks, stored, interval, 0, RuleMemory.UNLIMITED);
      // Missing data has counted as zero, so late data can only raise a count that was too low.
      if (query.alertsOnAbsence()) {
        return Optional.empty();
      }
      search = query::alerts;
      delay = query.exportDelayMillis();
    }
    boolean isShortage =
        stored.language() == Language.LOGQL ? Shortage.inLogql(text) : Shortage.inTraceql(text);
    Signal store = ServerRules.signalOf(stored.language());
    return Optional.of(new StoredPast(series, store, delay, isShortage, query(search)));
  }

  /** The past of an anomaly rule. */
  static PastQuery of(RuleSeries series, LiveBaselines baselines) {
    return new StoredPast(
        series,
        Signal.METRICS,
        POINT_DELAY_MILLIS,
        baselines.needsAllData(),
        query(baselines::pastAlerts));
  }

  private static Query query(Search search) {
    return (call, steps, warnings) ->
        search.alerts(call, steps, warnings).stream().map(one -> values(one, steps)).toList();
  }

  private static SeriesValues values(ValueSeries series, EvaluationSteps steps) {
    StepValues values = new StepValues(steps.count());
    for (int i = 0; i < series.values().length; i++) {
      long sinceStart = series.unixMillis()[i] - steps.start();
      values.set((int) (sinceStart / steps.interval()), series.values()[i]);
    }
    return new SeriesValues(series.labels(), false, values);
  }

  private StoredPast(
      RuleSeries series, Signal store, long delayMillis, boolean needsAllData, Query query) {
    this.series = series;
    this.store = store;
    this.delayMillis = delayMillis;
    this.needsAllData = needsAllData;
    this.query = query;
  }

  @Override
  public boolean needsAllData() {
    return needsAllData;
  }

  @Override
  public long delayMillis() {
    return delayMillis;
  }

  @Override
  public Optional<Change> change(long from, long to) {
    DataVersions.Update update = series.changes(versions, store);
    versions = update.versions();

    // The store reports the starts of spans, but a rule counts them at their ends.
    long first = store == Signal.TRACES ? Long.MIN_VALUE : MILLISECONDS.toNanos(from);
    RangeSet<Long> times =
        update.changes().times().subRangeSet(Range.closed(first, MILLISECONDS.toNanos(to)));
    if (times.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Change(
            Math.max(from, NANOSECONDS.toMillis(times.span().lowerEndpoint())),
            NANOSECONDS.toMillis(times.span().upperEndpoint()),
            update.changes().hasRemovals()));
  }

  @Override
  public Result evaluate(EvaluationSteps steps) {
    Set<Warning> warnings = new HashSet<>();
    List<SeriesValues> results =
        series.read(store, warnings, call -> query.results(call, steps, warnings));
    return new Result(results, Set.copyOf(Warning.texts(warnings)));
  }
}
