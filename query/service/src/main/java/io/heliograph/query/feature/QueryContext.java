package io.heliograph.query.feature;

import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.admin.ShardStatuses;
import io.heliograph.query.cache.CachedPromql;
import io.heliograph.query.cache.CachedTraceql;
import io.heliograph.query.cache.Estimator;
import io.heliograph.query.cache.ResultCache;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.detection.Detection;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.promql.PromqlQueries;
import io.heliograph.query.records.Logs;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.spans.Traces;
import java.time.InstantSource;

/**
 * The reads and the server state that features use. Thread-safe.
 *
 * @param shards runs a feature's own shard methods
 * @param estimator only for the APIs whose requests have an accuracy
 * @param calls runs RPCs within the query limits
 * @param backgroundBudgets for reads that take no query slot
 * @param clock provides the default time of queries
 */
public record QueryContext(
    Shards shards,
    Logs logs,
    ResultCache cache,
    Estimator estimator,
    CallRunner calls,
    Budgets backgroundBudgets,
    DocumentStore documents,
    DocumentChanges documentChanges,
    ShardStatuses status,
    Detection detection,
    InstantSource clock) {

  public Traces traces() {
    return new Traces(shards);
  }

  public Metrics metrics() {
    return new Metrics(shards);
  }

  /** Evaluates PromQL through the result cache. */
  public CachedPromql promql() {
    return new CachedPromql(cache, metrics(), new PromqlQueries(metrics(), clock));
  }

  /** Evaluates TraceQL metrics queries through the result cache. */
  public CachedTraceql traceql() {
    return new CachedTraceql(cache, shards);
  }
}
