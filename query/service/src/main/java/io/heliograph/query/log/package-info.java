/**
 * {@code LogService}: log search, context and live tail.
 *
 * <p>Starting point: {@link io.heliograph.query.log.LogApi}. Thread-safe.
 */
@NullMarked
package io.heliograph.query.log;

import org.jspecify.annotations.NullMarked;
