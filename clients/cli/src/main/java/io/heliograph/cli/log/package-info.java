/**
 * The {@code logs} command, which searches or tails logs with the log search syntax or LogQL.
 *
 * <p>Start with {@link io.heliograph.cli.log.LogsCommand}. Confined to the main thread.
 */
@NullMarked
package io.heliograph.cli.log;

import org.jspecify.annotations.NullMarked;
