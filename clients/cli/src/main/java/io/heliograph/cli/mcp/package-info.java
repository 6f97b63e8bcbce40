/**
 * Serves the {@linkplain io.heliograph.cli.tool tools} by the Model Context Protocol, on standard
 * input and output or over HTTP.
 *
 * <p>Starting points: {@link io.heliograph.cli.mcp.McpCommand}, then {@link
 * io.heliograph.cli.mcp.Dispatcher}. Requests are answered on threads of their own.
 */
@NullMarked
package io.heliograph.cli.mcp;

import org.jspecify.annotations.NullMarked;
