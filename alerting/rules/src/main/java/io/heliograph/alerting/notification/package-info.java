/**
 * Decides who is told of which alerts, and when: routes, groups, repetition, quiet hours and
 * silences, and the receipts that say what a receiver knows.
 *
 * <p>Starting point: {@link io.heliograph.alerting.notification.TenantNotifier}. Decisions are made
 * on the threads that evaluate rules, under one lock a tenant; sending waits for none of them.
 */
@NullMarked
package io.heliograph.alerting.notification;

import org.jspecify.annotations.NullMarked;
