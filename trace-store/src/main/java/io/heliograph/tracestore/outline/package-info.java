/**
 * Upper bounds of the durations of traces, page by page.
 *
 * <p>Nothing on disk says how long a trace lasted. The first search by duration that matches many
 * traces makes a {@link io.heliograph.tracestore.outline.PageOutline} of every page, and later ones
 * only of new pages. {@link io.heliograph.tracestore.outline.OutlineCache} keeps them between
 * searches, which take turns at updating them. Outlines also say which traces lie in one page, see
 * {@link io.heliograph.tracestore.outline.LocalTraces}.
 */
@NullMarked
package io.heliograph.tracestore.outline;

import org.jspecify.annotations.NullMarked;
