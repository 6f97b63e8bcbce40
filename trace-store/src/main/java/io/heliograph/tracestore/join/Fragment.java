package io.heliograph.tracestore.join;

import io.heliograph.storage.search.ScannedPage;
import io.heliograph.tracestore.page.SpanPage.RowRange;

/** The spans that one page has of a trace. */
record Fragment(ScannedPage page, RowRange rows) {}
