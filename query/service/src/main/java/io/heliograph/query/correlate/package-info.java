/**
 * {@code CorrelationService}: joins the three signals by trace ID and by resource.
 *
 * <p>Starting points: {@link io.heliograph.query.correlate.CorrelationApi}, and {@link
 * io.heliograph.query.correlate.Participant}, the identity that joins metrics to a trace.
 */
@NullMarked
package io.heliograph.query.correlate;

import org.jspecify.annotations.NullMarked;
