/**
 * Finds the root cause of a problem in a time range, from traces, logs and metrics.
 *
 * <p>Starting point: {@link io.heliograph.analysis.cause.RootCauses}, which is thread-safe. It
 * reads samples with the package {@code sample}, and compares them with the package {@code
 * evidence}.
 */
@NullMarked
package io.heliograph.analysis.cause;

import org.jspecify.annotations.NullMarked;
