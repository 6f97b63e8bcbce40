/**
 * Query plans: how a query is parsed, which filters the stores receive, and how much data the
 * indexes rule out.
 *
 * <p>Starting point: {@link io.heliograph.query.plan.QueryPlans}. Queries run through the normal
 * engines, on sources that return no data and only count the requested pages or series. A plan
 * therefore cannot differ from the real evaluation.
 */
@NullMarked
package io.heliograph.query.plan;

import org.jspecify.annotations.NullMarked;
