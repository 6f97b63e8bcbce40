package io.heliograph.query;

import io.heliograph.query.cache.Estimator;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.QueryRateLimiter;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;

/**
 * Query limits.
 *
 * @param limits the limits per query; a query that exceeds its time, byte or row limit returns a
 *     partial result
 * @param maxMemoryBytes memory limit for all queries together
 * @param timeout how long a query may wait before it starts
 * @param slowThreshold the duration from which a query is recorded as slow
 * @param rates per-tenant rate limits
 * @param cacheBytes the size of the result cache; 0 disables it
 * @param estimation when and how requests that allow an estimate get one
 */
public record QueryConfig(
    SearchBudget.Limits limits,
    long maxMemoryBytes,
    CallRunner.Timeouts timeout,
    Duration slowThreshold,
    QueryRateLimiter.Limits rates,
    long cacheBytes,
    Estimator.Config estimation) {}
