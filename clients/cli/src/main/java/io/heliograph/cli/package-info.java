/**
 * The terminal client: a command a class.
 *
 * <p>Starting point: {@link io.heliograph.cli.HeliographCli}. A command turns its options into a
 * request, asks with {@code query-client} and leaves it to {@link io.heliograph.cli.view} how the
 * answer is shown. Results go to standard output, all else to standard error; {@link
 * io.heliograph.cli.option.ExitStatus} tells how a command ended. Confined to the main thread.
 */
@NullMarked
package io.heliograph.cli;

import org.jspecify.annotations.NullMarked;
