package io.heliograph.alertingruntime.rules;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Multimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Sets;
import io.grpc.Status;
import io.heliograph.alerting.query.AnomalyCondition;
import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.query.PastQuery;
import io.heliograph.alerting.query.PromqlExpression;
import io.heliograph.alerting.query.QueryResult;
import io.heliograph.alerting.query.RuleExpression;
import io.heliograph.alerting.query.RuleMemory;
import io.heliograph.alerting.query.SeriesAccess;
import io.heliograph.alerting.query.SloCondition;
import io.heliograph.alerting.query.StoreExpression;
import io.heliograph.alerting.query.StoreQuery;
import io.heliograph.alerting.query.VectorSample;
import io.heliograph.analysis.clock.ClockOffsets;
import io.heliograph.base.process.StateMemory;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.Signal;
import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.Shortage;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.query.cache.DataVersions;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.promql.PromqlQueries;
import io.heliograph.query.promql.ShardedSeries;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * Gives a tenant's rules access to its data. Rules of all groups share a concurrency limit, so that
 * they do not fail by exhausting their common memory budget. Thread-safe.
 *
 * @param queries reads the data of all shards
 * @param scopes returns the current scope of a team, and for the empty name that of these series
 * @param slots shared by the tenant's rules
 * @param groupsMax the limit on the {@link KnownGroups} of each rule
 * @param memory the tenant's
 * @param recordedCounts the metrics under which the tenant's rules record a count
 */
record RuleSeries(
    AlertQueries queries,
    ClockOffsets clocks,
    Shards shards,
    Function<String, TenantScope> scopes,
    Budgets budgets,
    RuleSlots.OfTenant slots,
    int groupsMax,
    BaselineQuota baselines,
    StateMemory memory,
    AtomicReference<Set<String>> recordedCounts)
    implements SeriesAccess {

  @Override
  public Reading begin() {
    return read(Signal.METRICS);
  }

  @Override
  public SeriesAccess ofTeam(String team) {
    return new RuleSeries(
        queries,
        clocks,
        shards,
        _ -> scopes.apply(team),
        budgets,
        slots,
        groupsMax,
        baselines,
        memory,
        recordedCounts);
  }

  @Override
  public RuleMemory newMemory() {
    StateMemory part = memory.newPart();
    return new RuleMemory() {
      @Override
      public void use(long bytes) {
        part.use(bytes);
      }

      @Override
      public boolean tryUse(long bytes) {
        return part.tryUse(bytes);
      }
    };
  }

  private BudgetedReading read(Signal signal) {
    TenantScope scope = scopes.apply("");
    CallShards required = shards.watermark(signal.label()).requirements();
    slots.acquire();
    return new BudgetedReading(new Call(scope, budgets.begin(() -> false), false, required));
  }

  /** The changes of a store since earlier versions. That reads no data, so it takes no slot. */
  DataVersions.Update changes(DataVersions since, Signal store) {
    CallShards required = shards.watermark(store.label()).requirements();
    try (SearchBudget budget = budgets.begin(() -> false)) {
      return since.update(shards, new Call(scopes.apply(""), budget, false, required), store);
    }
  }

  /**
   * Runs a query, and throws if it has reached a limit.
   *
   * @param warnings those of the query. It also gets the warnings about shards
   */
  <T> T read(Signal store, Set<Warning> warnings, Function<Call, T> query) {
    try (BudgetedReading reading = read(store)) {
      T result = query.apply(reading.call);
      QueryLimits.check(reading.call, warnings);
      warnings.addAll(reading.call.shards().warnings());
      return result;
    }
  }

  @Override
  public Optional<PastQuery> openPast(PromqlExpression expression) {
    return Optional.of(StoredPast.of(this, expression));
  }

  /** A rule can record from the metric of another, so this repeats until it finds no more. */
  @Override
  public void onRecordings(Multimap<String, RuleExpression> recordings) {
    Set<String> counts = new HashSet<>();
    Shortage found = new Shortage(counts::contains);
    Multimap<String, RuleExpression> ofCounts =
        Multimaps.filterValues(
            recordings,
            one -> !(one instanceof PromqlExpression promql) || found.isCount(promql.tree()));
    for (boolean hasGrown = true; hasGrown; ) {
      hasGrown = counts.addAll(Set.copyOf(ofCounts.keys()));
    }
    recordedCounts.set(counts);
  }

  Shortage shortage() {
    return new Shortage(requireNonNull(recordedCounts.get())::contains);
  }

  @Override
  public boolean isUnavailable(RuntimeException failure) {
    return Status.fromThrowable(failure).getCode() == Status.Code.UNAVAILABLE;
  }

  @Override
  public boolean isLimit(RuntimeException failure) {
    return QueryLimits.isLimit(failure);
  }

  /** Finds the values that meet a rule's condition. */
  @FunctionalInterface
  interface AlertSearch {

    /** The alerts of past evaluations, on the data that is stored now. */
    List<ValueSeries> pastAlerts(Call call, EvaluationSteps steps, Collection<Warning> warnings);

    /** The alerts of the current evaluation. */
    default List<ValueSeries> alerts(Call call, long unixMillis, Collection<Warning> warnings) {
      return pastAlerts(call, EvaluationSteps.at(unixMillis), warnings);
    }

    /** As {@link StoreQuery#resume}. */
    default void resume(Map<Labels, Long> activeAt) {}

    /** The {@link QueryResult#notices} of the last evaluation. */
    default Set<String> notices() {
      return Set.of();
    }
  }

  @Override
  public StoreQuery open(StoreExpression expression, Duration interval, RuleMemory ofQuery) {
    AlertSearch search =
        switch (expression.condition().orElse(null)) {
          case AnomalyCondition anomaly ->
              new LiveBaselines(
                  queries,
                  expression.text(),
                  anomaly,
                  baselines.forRule(scopes.apply("").tenant(), interval));
          case SloCondition slo -> SloRules.search(queries, slo);
          case null, default ->
              expression.isInstant()
                  ? (call, steps, warnings) ->
                      queries.logql(call, expression.text(), steps, warnings)
                  : new LiveWindows(
                      new WindowedQuery(queries, clocks, expression, interval, groupsMax, ofQuery),
                      interval);
        };
    return new StoreQuery() {
      @Override
      public void resume(Map<Labels, Long> activeAt) {
        search.resume(activeAt);
      }

      @Override
      public QueryResult evaluate(long unixMillis) {
        Set<Warning> warnings = new HashSet<>();
        Signal store = ServerRules.signalOf(expression.language());
        List<VectorSample> samples =
            read(store, warnings, call -> search.alerts(call, unixMillis, warnings)).stream()
                .map(one -> VectorSample.of(one.labels(), one.values()[0]))
                .toList();
        return new QueryResult(samples, Set.copyOf(Warning.texts(warnings)), search.notices());
      }

      @Override
      public Optional<PastQuery> past() {
        // The offset of a clock is no event.
        return expression.language() == Language.CLOCKS
            ? Optional.empty()
            : Optional.of(StoredPast.of(RuleSeries.this, expression, search));
      }
    };
  }

  private final class BudgetedReading implements Reading {

    private final Call call;
    private final ShardedSeries series;

    BudgetedReading(Call call) {
      this.call = call;
      this.series = queries.series(call);
    }

    @Override
    public SeriesSource series() {
      return series;
    }

    @Override
    public EvaluationBudget budget() {
      return PromqlQueries.budget(call);
    }

    @Override
    public Set<String> warnings() {
      QueryLimits.check(call, series.warnings());
      return Set.copyOf(
          Warning.texts(Sets.union(series.warnings(), Set.copyOf(call.shards().warnings()))));
    }

    @Override
    public void close() {
      call.budget().close();
      slots.release();
    }
  }
}
