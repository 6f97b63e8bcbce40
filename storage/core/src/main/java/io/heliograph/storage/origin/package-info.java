/**
 * Where the items of a page were sent from: each distinct resource and scope once, as columns that
 * filters search and that the OTLP messages are made from again.
 *
 * <p>Starting points: {@link io.heliograph.storage.origin.OriginsBuilder} writes, {@link
 * io.heliograph.storage.origin.OriginEncoder} makes the messages. docs/format/page-file.md
 * describes the columns.
 *
 * <p>Writing belongs to the thread of the page builder, reading to the thread of the page reader.
 */
@NullMarked
package io.heliograph.storage.origin;

import org.jspecify.annotations.NullMarked;
