/**
 * Retention rules: their documents, their API, and the leader's planner, which turns them into
 * decisions that the stores execute. See docs/retention.md.
 *
 * <p>Starting points: {@link io.heliograph.retention.RetentionApi} and {@link
 * io.heliograph.retention.RetentionPlanner}. Both read the documents as {@code TenantRules}, which
 * has a {@code Policy} per signal. The server provides a {@link
 * io.heliograph.retention.RetentionHost} and the planner's threads.
 */
@NullMarked
package io.heliograph.retention;

import org.jspecify.annotations.NullMarked;
