/**
 * The command {@code logs}: log records of the search box's language and lines of LogQL, found or
 * followed.
 *
 * <p>Starting point: {@link io.heliograph.cli.log.LogsCommand}. Confined to the main thread.
 */
@NullMarked
package io.heliograph.cli.log;

import org.jspecify.annotations.NullMarked;
