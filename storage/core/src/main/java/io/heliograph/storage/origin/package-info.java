/**
 * The origins of a page's items. Each distinct resource and scope is stored once, in columns that
 * filters search and from which the OTLP messages are rebuilt.
 *
 * <p>Starting points: {@link io.heliograph.storage.origin.OriginsBuilder} writes, {@link
 * io.heliograph.storage.origin.OriginEncoder} rebuilds the messages. docs/format/page-file.md
 * describes the columns.
 *
 * <p>Writing is confined to the page builder's thread, and reading to the page reader's thread.
 */
@NullMarked
package io.heliograph.storage.origin;

import org.jspecify.annotations.NullMarked;
