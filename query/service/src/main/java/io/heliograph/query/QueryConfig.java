package io.heliograph.query;

import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.QueryRates;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;

/**
 * The limits of queries.
 *
 * @param limits of one query; when its time, bytes or rows are used up it answers with what it has
 * @param maxMemoryBytes of all queries together
 * @param patience how long queries wait before they begin
 * @param slowThreshold the duration from which a query is recorded as slow
 * @param rates of tenants
 * @param cacheBytes the memory of the result cache; 0 disables it
 */
public record QueryConfig(
    SearchBudget.Limits limits,
    long maxMemoryBytes,
    CallRunner.Patience patience,
    Duration slowThreshold,
    QueryRates.Limits rates,
    long cacheBytes) {}
