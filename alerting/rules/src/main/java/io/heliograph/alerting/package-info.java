/**
 * Prometheus-compatible recording and alerting rules, from rule files to notifications.
 *
 * <p>Starting points: {@link io.heliograph.alerting.RuleService} reads rule files and evaluates
 * each group on its own virtual thread; {@link io.heliograph.alerting.notification.TenantNotifier}
 * sends notifications for firing alerts. Series, result output and the clock are supplied by {@link
 * io.heliograph.alerting.evaluation.RulePorts}, so this module depends on no store.
 */
@NullMarked
package io.heliograph.alerting;

import org.jspecify.annotations.NullMarked;
