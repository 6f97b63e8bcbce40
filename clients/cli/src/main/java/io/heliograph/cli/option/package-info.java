/**
 * The options and conventions that commands share: server, time range, output form and exit status.
 *
 * <p>Starting point: {@link io.heliograph.cli.option.Environment}, which a command is made with.
 * Confined to the main thread.
 */
@NullMarked
package io.heliograph.cli.option;

import org.jspecify.annotations.NullMarked;
