/**
 * Rate, errors and durations of operations and of the calls between services.
 *
 * <p>Starting point: {@link io.heliograph.query.trace.red.RedApi}. Thread-safe.
 */
@NullMarked
package io.heliograph.query.trace.red;

import org.jspecify.annotations.NullMarked;
