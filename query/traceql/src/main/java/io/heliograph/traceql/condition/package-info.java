/**
 * Compiles span conditions to storage core filters.
 *
 * <p>Entry points: {@link io.heliograph.traceql.condition.ConditionCompiler} builds the exact
 * filter for a table, and {@link io.heliograph.traceql.condition.CandidateFilter} builds a wider
 * one for the store's index. Filters are immutable.
 */
@NullMarked
package io.heliograph.traceql.condition;

import org.jspecify.annotations.NullMarked;
