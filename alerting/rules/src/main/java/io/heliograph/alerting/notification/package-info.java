/**
 * Decides which receivers are notified of which alerts, and when: routes, grouping, repeat
 * intervals, quiet hours, silences, and the receipts that record deliveries.
 *
 * <p>Starting point: {@link io.heliograph.alerting.notification.TenantNotifier}. Decisions are made
 * on the rule evaluation threads, under one lock per tenant. Sending is asynchronous.
 */
@NullMarked
package io.heliograph.alerting.notification;

import org.jspecify.annotations.NullMarked;
