/**
 * Connection handling for both ports: the shared event loops ({@link
 * io.heliograph.receiver.connection.EventLoops}), and the limits on the number and idle time of
 * connections ({@link io.heliograph.receiver.connection.ConnectionLimits}).
 *
 * <p>Channel handlers are confined to the channel's event loop.
 */
@NullMarked
package io.heliograph.receiver.connection;

import org.jspecify.annotations.NullMarked;
