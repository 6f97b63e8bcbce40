/**
 * The server's entry points, startup order and status. No module depends on this one.
 *
 * <p>Starting points: {@link io.heliograph.server.Heliograph} is the main program, and {@link
 * io.heliograph.server.HeliographServer} defines the startup and shutdown order.
 */
@NullMarked
package io.heliograph.server;

import org.jspecify.annotations.NullMarked;
