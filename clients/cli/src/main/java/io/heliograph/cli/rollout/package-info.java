/**
 * The programs of the Helm chart's Jobs, which replace a cluster's pods in a safe order (ADR 55)
 * and generate its keys. They are no commands of {@code heliograph}, because only the chart runs
 * them.
 *
 * <p>Starting point: {@link io.heliograph.cli.rollout.RolloutJob}. {@code RolloutPlan} has the
 * rules. Confined to the main thread.
 */
@NullMarked
package io.heliograph.cli.rollout;

import org.jspecify.annotations.NullMarked;
