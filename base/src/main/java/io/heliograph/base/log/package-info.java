/**
 * The values of the ingest log that stores keep with their data: positions, the log's time and the
 * rule for lanes. All are immutable.
 *
 * <p>Starting point: {@link io.heliograph.base.log.LogPosition}.
 */
@NullMarked
package io.heliograph.base.log;

import org.jspecify.annotations.NullMarked;
