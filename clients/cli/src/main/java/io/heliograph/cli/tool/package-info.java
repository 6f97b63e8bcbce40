/**
 * Runs commands as the tools of a language model. Results are size-limited to fit the model's
 * context.
 *
 * <p>A {@link io.heliograph.cli.tool.Tool} names a command and the options that a model may set.
 * {@link io.heliograph.cli.tool.Toolbox} runs it against one server, and has it print to a {@link
 * io.heliograph.cli.tool.BoundedPage}. Tools are thread-safe. Commands and pages are confined to
 * one call.
 */
@NullMarked
package io.heliograph.cli.tool;

import org.jspecify.annotations.NullMarked;
