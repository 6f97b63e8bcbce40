/**
 * {@code CorrelationService}: joins the three signals by trace ID and by resource.
 *
 * <p>Starting points: {@link io.heliograph.analysis.correlate.CorrelationApi}, and {@link
 * io.heliograph.analysis.correlate.Participant}, the identity that joins metrics to a trace.
 */
@NullMarked
package io.heliograph.analysis.correlate;

import org.jspecify.annotations.NullMarked;
