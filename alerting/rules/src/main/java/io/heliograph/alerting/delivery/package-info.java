/**
 * Delivers messages to receivers over HTTP or SMTP, and retries while a receiver is unavailable.
 *
 * <p>Starting points: a {@link io.heliograph.alerting.delivery.Destination} describes the target,
 * and an {@link io.heliograph.alerting.delivery.Outbox} sends to it. Each outbox has its own
 * virtual thread, so an unresponsive receiver does not block the others.
 */
@NullMarked
package io.heliograph.alerting.delivery;

import org.jspecify.annotations.NullMarked;
