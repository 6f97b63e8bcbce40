/**
 * Compiles conditions on spans to filters of the storage core.
 *
 * <p>Starting points: {@link io.heliograph.traceql.condition.ConditionCompiler} makes the exact
 * filter for a table, {@link io.heliograph.traceql.condition.CandidateFilter} a wider one for the
 * store's index. Filters are immutable.
 */
@NullMarked
package io.heliograph.traceql.condition;

import org.jspecify.annotations.NullMarked;
