/**
 * Periodic queries that the leader runs for each tenant.
 *
 * <p>Each {@link io.heliograph.alertingruntime.leader.LeaderChecks} owns one virtual thread.
 */
@NullMarked
package io.heliograph.alertingruntime.leader;

import org.jspecify.annotations.NullMarked;
