/**
 * Usual values for the series of a user's expression, for charts and for rules.
 *
 * <p>Starting points: {@link io.heliograph.query.usual.SeriesExpectations} answers charts; {@link
 * io.heliograph.query.usual.UsualValues} defines the values to learn from.
 */
@NullMarked
package io.heliograph.query.usual;

import org.jspecify.annotations.NullMarked;
