/**
 * Upper bounds on trace durations, per page.
 *
 * <p>Trace durations are not stored on disk. The first duration search that matches many traces
 * builds a {@link io.heliograph.tracestore.outline.PageOutline} for every page; later searches
 * build outlines only for new pages. {@link io.heliograph.tracestore.outline.OutlineCache} caches
 * them, and one search at a time updates them. Outlines also identify the traces that lie within a
 * single page: see {@link io.heliograph.tracestore.outline.LocalTraces}.
 */
@NullMarked
package io.heliograph.tracestore.outline;

import org.jspecify.annotations.NullMarked;
