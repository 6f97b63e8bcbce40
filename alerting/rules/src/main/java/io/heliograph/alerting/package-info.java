/**
 * Recording and alerting rules as Prometheus has them, from the rule file to the notification.
 *
 * <p>Starting points: {@link io.heliograph.alerting.RuleService} reads rule files and evaluates
 * their groups, each on a virtual thread of its own, {@link
 * io.heliograph.alerting.notification.TenantNotifier} tells of what fires. Series, results and time
 * come through {@link io.heliograph.alerting.evaluation.RulePorts}: nothing here knows a store.
 */
@NullMarked
package io.heliograph.alerting;

import org.jspecify.annotations.NullMarked;
