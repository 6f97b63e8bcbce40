/**
 * Renders API responses as human-readable text, with one class per response type. The commands and
 * the MCP tools share these views.
 *
 * <p>See {@link io.heliograph.cli.view.CorrelatedTrace} for a trace, and {@link
 * io.heliograph.cli.view.ChangesView} for a response with several sections. Views are stateless or
 * confined to the printing thread.
 */
@NullMarked
package io.heliograph.cli.view;

import org.jspecify.annotations.NullMarked;
