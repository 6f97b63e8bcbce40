/**
 * Queries the series that rules are evaluated on.
 *
 * <p>Starting points: {@link io.heliograph.alerting.query.SeriesAccess} provides the series, and
 * {@link io.heliograph.alerting.query.InstantQueries} evaluates instant queries. Results are
 * immutable; an evaluation is confined to its thread.
 */
@NullMarked
package io.heliograph.alerting.query;

import org.jspecify.annotations.NullMarked;
