/**
 * Shell completion.
 *
 * <p>{@link io.heliograph.cli.completion.CompletionCommand} prints a script that lists the commands
 * and options. The script calls {@link io.heliograph.cli.completion.CompleteCommand} to fetch names
 * from the server, such as services and attributes. Confined to the main thread.
 */
@NullMarked
package io.heliograph.cli.completion;

import org.jspecify.annotations.NullMarked;
