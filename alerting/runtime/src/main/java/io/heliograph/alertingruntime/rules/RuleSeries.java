package io.heliograph.alertingruntime.rules;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.query.SeriesAccess;
import io.heliograph.alerting.query.StoreExpression;
import io.heliograph.alerting.query.Unusual;
import io.heliograph.alerting.query.VectorSample;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.evaluation.Steps;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.promql.PromqlQueries;
import io.heliograph.query.promql.StoreSeries;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;

/**
 * A tenant's metrics as its rules see them. Rules of all groups take turns: they would otherwise
 * fail each other by the memory that they have together. Thread-safe.
 */
final class RuleSeries implements SeriesAccess {

  /** Senders gather spans for some seconds before they export them. */
  private static final long SPAN_DELAY_MILLIS = 10_000;

  /** Rules are evaluated once a day at least. */
  private static final Duration FORGOTTEN = Duration.ofHours(25);

  private final MetricStore store;
  private final AlertQueries others;
  private final String tenant;
  private final Budgets budgets;
  private final Semaphore turns;

  /** By what they say; rules that are evaluated no more leave theirs to be forgotten. */
  private final Cache<String, FollowedExpression> followed =
      CacheBuilder.newBuilder().expireAfterAccess(FORGOTTEN).build();

  /**
   * @param others evaluates what isn't PromQL
   * @param turns of the rules of all tenants
   */
  RuleSeries(
      MetricStore store, AlertQueries others, String tenant, Budgets budgets, Semaphore turns) {
    this.store = store;
    this.others = others;
    this.tenant = tenant;
    this.budgets = budgets;
    this.turns = turns;
  }

  @Override
  public Reading begin() {
    turns.acquireUninterruptibly();
    return new BudgetedReading(budgets.begin(() -> false));
  }

  private final class BudgetedReading implements Reading {

    private final SearchBudget budget;
    private final SeriesSource series;

    BudgetedReading(SearchBudget budget) {
      this.budget = budget;
      this.series = new StoreSeries(store, tenant, budget);
    }

    @Override
    public SeriesSource series() {
      return series;
    }

    @Override
    public EvaluationBudget budget() {
      return PromqlQueries.budget(new Call(tenant, budget));
    }

    /** An answer that lacks something could hide an alert, or end one. */
    @Override
    public List<VectorSample> evaluate(StoreExpression expression, long unixMillis) {
      List<String> warnings = new ArrayList<>();
      long time =
          expression.language() == Language.TRACEQL ? unixMillis - SPAN_DELAY_MILLIS : unixMillis;
      Call call = new Call(tenant, budget);
      List<ValueSeries> series =
          expression.condition().orElse(null) instanceof Unusual unusual
              ? followed
                  .asMap()
                  .computeIfAbsent(expression.text(), FollowedExpression::new)
                  .unusual(others, call, unusual, time, warnings)
              : StoreQueries.evaluate(others, call, expression, Steps.at(time), warnings);
      if (!warnings.isEmpty()) {
        throw new IllegalStateException("incomplete answer: " + String.join("; ", warnings));
      }
      return series.stream().map(one -> VectorSample.of(one.labels(), one.values()[0])).toList();
    }

    @Override
    public void close() {
      budget.close();
      turns.release();
    }
  }
}
