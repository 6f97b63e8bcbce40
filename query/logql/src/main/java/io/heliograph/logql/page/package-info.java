/**
 * Stored log lines as columns, a page at a time. A store implements {@link
 * io.heliograph.logql.page.LinePage}; a query reads only the columns that it needs.
 *
 * <p>A page and its columns are confined to one thread at a time.
 */
@NullMarked
package io.heliograph.logql.page;

import org.jspecify.annotations.NullMarked;
