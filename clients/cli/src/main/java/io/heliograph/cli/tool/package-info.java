/**
 * Questions that a language model can ask of a server, and answers that it can afford to read.
 *
 * <p>Starting points: {@link io.heliograph.cli.tool.Toolbox} has all tools; {@link
 * io.heliograph.cli.tool.BoundedPage} is what they write on. Tools are thread-safe, pages and
 * arguments belong to one call.
 */
@NullMarked
package io.heliograph.cli.tool;

import org.jspecify.annotations.NullMarked;
