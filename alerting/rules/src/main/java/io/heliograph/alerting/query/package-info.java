/**
 * Asks the series that rules are evaluated on.
 *
 * <p>Starting points: {@link io.heliograph.alerting.query.SeriesAccess} is the port to the series,
 * {@link io.heliograph.alerting.query.InstantQueries} evaluates expressions at one time. Results
 * are immutable; an evaluation is confined to its thread.
 */
@NullMarked
package io.heliograph.alerting.query;

import org.jspecify.annotations.NullMarked;
