/**
 * Evaluates rules: records their series and tracks their alerts.
 *
 * <p>Starting points: {@link io.heliograph.alerting.evaluation.GroupEvaluation} evaluates a group
 * at successive times, {@link io.heliograph.alerting.evaluation.Alert} defines the transitions from
 * pending to firing to resolved, and {@link io.heliograph.alerting.evaluation.RulePorts} holds the
 * external dependencies.
 *
 * <p>A group is confined to one thread at a time; other threads read the status that it publishes.
 */
@NullMarked
package io.heliograph.alerting.evaluation;

import org.jspecify.annotations.NullMarked;
