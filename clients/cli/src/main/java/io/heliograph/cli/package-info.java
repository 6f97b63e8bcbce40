/**
 * The command-line client, with one class per command.
 *
 * <p>Start with {@link io.heliograph.cli.HeliographCli}. A command builds a request from its
 * options, sends it with {@code query-client}, and renders the response with {@link
 * io.heliograph.cli.view}. Results go to standard output and all other messages to standard error.
 * {@link io.heliograph.cli.option.ExitStatus} lists the exit statuses. Confined to the main thread.
 */
@NullMarked
package io.heliograph.cli;

import org.jspecify.annotations.NullMarked;
