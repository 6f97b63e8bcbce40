/**
 * Evaluates rules: what they record, and which alerts they keep.
 *
 * <p>Starting points: {@link io.heliograph.alerting.evaluation.GroupEvaluation} evaluates a group
 * at one time after the other, {@link io.heliograph.alerting.evaluation.Alert} says how an alert
 * goes from pending to firing to resolved, {@link io.heliograph.alerting.evaluation.RulePorts} is
 * what it all needs from outside.
 *
 * <p>A group is confined to one thread at a time; others read the status that it publishes.
 */
@NullMarked
package io.heliograph.alerting.evaluation;

import org.jspecify.annotations.NullMarked;
