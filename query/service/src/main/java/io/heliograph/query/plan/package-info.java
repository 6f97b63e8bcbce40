/**
 * Query plans: how a query is parsed, what the stores are asked for, and how much of it the indexes
 * rule out.
 *
 * <p>Starting point: {@link io.heliograph.query.plan.QueryPlans}. Queries are evaluated as always,
 * but on stores that give nothing and count what they are asked for, so that a plan can't differ
 * from the real evaluation.
 */
@NullMarked
package io.heliograph.query.plan;

import org.jspecify.annotations.NullMarked;
