/**
 * Completion of what is typed into a shell.
 *
 * <p>Starting point: {@link io.heliograph.cli.completion.CompletionCommand} prints a script that
 * knows commands and options; the names that only a server knows it asks {@link
 * io.heliograph.cli.completion.CompleteCommand} for. Confined to the main thread.
 */
@NullMarked
package io.heliograph.cli.completion;

import org.jspecify.annotations.NullMarked;
