/**
 * The clocks of a server, which tests replace. All are thread-safe.
 *
 * <p>Starting points: {@link io.heliograph.base.time.ServerClock}, and {@link
 * io.heliograph.base.time.GuardedClock} for work that a wrong clock must not trigger.
 */
@NullMarked
package io.heliograph.base.time;

import org.jspecify.annotations.NullMarked;
