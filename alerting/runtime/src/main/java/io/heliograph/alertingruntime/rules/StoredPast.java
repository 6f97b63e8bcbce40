package io.heliograph.alertingruntime.rules;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.query.PastQuery;
import io.heliograph.alerting.query.PromqlExpression;
import io.heliograph.alerting.query.StoreExpression;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.Signal;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.query.alert.Shortage;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.query.cache.DataVersions;
import io.heliograph.query.call.Call;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Repeats a rule's evaluations against the stores. It learns of late data as the result cache does,
 * from the times at which the tenant's data has changed. Confined to one thread at a time.
 */
final class StoredPast implements PastQuery {
  /** Span metrics are written up to 20 s after their time. That alone must cause no repetition. */
  private static final long POINT_DELAY_MILLIS = 30_000;

  /** The results at each step, with the values of histograms, which a recording rule needs. */
  @FunctionalInterface
  private interface Query {
    List<SeriesValues> results(Call call, EvaluationSteps steps, Collection<Warning> warnings);
  }

  private final RuleSeries series;
  private final Signal store;
  private final long delayMillis;
  private final BooleanSupplier needsAllData;
  private final Query query;
  private DataVersions versions = DataVersions.NONE;

  static PastQuery of(RuleSeries series, PromqlExpression promql) {
    return new StoredPast(
        series,
        Signal.METRICS,
        POINT_DELAY_MILLIS,
        () -> series.shortage().in(promql.tree()),
        (call, steps, warnings) ->
            series.queries().promqlValues(call, promql.text(), steps, warnings));
  }

  static PastQuery of(RuleSeries series, StoreExpression stored, RuleSeries.AlertSearch search) {
    long delayMillis = stored.isInstant() ? 0 : POINT_DELAY_MILLIS;
    BooleanSupplier needsAllData;
    if (search instanceof LiveBaselines anomalies) {
      needsAllData = () -> anomalies.needsAllData(series.shortage());
    } else {
      boolean isShortage =
          stored.language() == Language.LOGQL
              ? Shortage.inLogql(stored.text())
              : Shortage.inTraceql(stored.text());
      needsAllData = () -> isShortage;
      if (search instanceof LiveWindows windows) {
        delayMillis = windows.query().exportDelayMillis();
        needsAllData = () -> isShortage || windows.query().alertsOnAbsence();
      }
    }
    return new StoredPast(
        series,
        ServerRules.signalOf(stored.language()),
        delayMillis,
        needsAllData,
        (call, steps, warnings) ->
            search.pastAlerts(call, steps, warnings).stream()
                .map(one -> values(one, steps))
                .toList());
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
      RuleSeries series,
      Signal store,
      long delayMillis,
      BooleanSupplier needsAllData,
      Query query) {
    this.series = series;
    this.store = store;
    this.delayMillis = delayMillis;
    this.needsAllData = needsAllData;
    this.query = query;
  }

  @Override
  public boolean needsAllData() {
    return needsAllData.getAsBoolean();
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
