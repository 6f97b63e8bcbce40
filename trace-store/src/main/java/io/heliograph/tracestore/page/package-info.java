/**
 * Span pages: their columns, their index terms, and conversion back to OTLP.
 *
 * <p>Entry points: {@link io.heliograph.tracestore.page.SpanPageBuilder} writes a page and {@link
 * io.heliograph.tracestore.page.SpanPage} reads it. docs/format/span-page.md describes the columns.
 *
 * <p>Writers are confined to the thread that builds the page, and readers to the thread of the page
 * reader.
 */
@NullMarked
package io.heliograph.tracestore.page;

import org.jspecify.annotations.NullMarked;
