/**
 * The programs, the order in which a server's parts are opened, and its status. Nothing depends on
 * this module.
 *
 * <p>Starting points: {@link io.heliograph.server.Heliograph} is the program, {@link
 * io.heliograph.server.HeliographServer} the start and stop order in one place.
 */
@NullMarked
package io.heliograph.server;

import org.jspecify.annotations.NullMarked;
