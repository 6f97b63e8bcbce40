/**
 * Commands for documents stored on the server, such as dashboards.
 *
 * <p>Start with {@link io.heliograph.cli.document.DocumentsCommand}. Each command is used once, on
 * the main thread.
 */
@NullMarked
package io.heliograph.cli.document;

import org.jspecify.annotations.NullMarked;
