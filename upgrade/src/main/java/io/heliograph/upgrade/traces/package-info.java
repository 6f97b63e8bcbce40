/**
 * Converts the service rollups of the trace store.
 *
 * <p>Starting point: {@link io.heliograph.upgrade.traces.ServiceRollupFiles}. All classes run on
 * the caller's thread.
 */
@NullMarked
package io.heliograph.upgrade.traces;

import org.jspecify.annotations.NullMarked;
