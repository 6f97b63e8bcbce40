/**
 * Fails each test in which a server blocks where it must not. Start at {@link
 * io.heliograph.server.blocking.BlockingCalls}.
 *
 * <p>It has no thread: the checks run on the thread that makes a call.
 */
@NullMarked
package io.heliograph.server.blocking;

import org.jspecify.annotations.NullMarked;
