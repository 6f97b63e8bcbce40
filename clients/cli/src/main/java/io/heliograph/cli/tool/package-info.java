/**
 * Tools with which a language model queries a server. Results are size-limited to fit the model's
 * context.
 *
 * <p>{@link io.heliograph.cli.tool.Toolbox} holds all tools, which write their results to a {@link
 * io.heliograph.cli.tool.BoundedPage}. Tools are thread-safe. Pages and arguments are confined to
 * one call.
 */
@NullMarked
package io.heliograph.cli.tool;

import org.jspecify.annotations.NullMarked;
