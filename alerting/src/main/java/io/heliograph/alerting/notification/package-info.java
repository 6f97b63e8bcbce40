/**
 * Tells others of alerts: Alertmanagers, which group and route them, and webhooks, which get
 * messages as an Alertmanager would send them.
 *
 * <p>Starting point: {@link io.heliograph.alerting.notification.Notifier}. Each receiver has a
 * queue and a virtual thread of its own, so that one that doesn't answer holds up no other. Among
 * several servers {@code SharedNotifier} decides what is told.
 */
@NullMarked
package io.heliograph.alerting.notification;

import org.jspecify.annotations.NullMarked;
