/**
 * Brings messages to receivers, over HTTP or SMTP, and goes on trying while one is away.
 *
 * <p>Starting points: a {@link io.heliograph.alerting.delivery.Destination} says where messages go,
 * an {@link io.heliograph.alerting.delivery.Outbox} sends them. Each outbox has a virtual thread of
 * its own, so that a receiver that doesn't answer holds up no other.
 */
@NullMarked
package io.heliograph.alerting.delivery;

import org.jspecify.annotations.NullMarked;
