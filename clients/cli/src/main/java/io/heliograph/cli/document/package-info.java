/**
 * Commands for documents that are kept on the server, such as dashboards.
 *
 * <p>Starting point: {@link io.heliograph.cli.document.DocumentsCommand}. Each command is used
 * once, on the main thread.
 */
@NullMarked
package io.heliograph.cli.document;

import org.jspecify.annotations.NullMarked;
