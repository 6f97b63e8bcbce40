/**
 * Options and conventions that commands share: server, time range, output format and exit status.
 *
 * <p>Start with {@link io.heliograph.cli.option.Environment}, which is passed to a command's
 * constructor. Confined to the main thread.
 */
@NullMarked
package io.heliograph.cli.option;

import org.jspecify.annotations.NullMarked;
