/**
 * The ingest log in an object store. The format is described in {@code docs/format/shipped-log.md}.
 *
 * <p>{@link io.heliograph.archive.log.LogShipper} uploads it, {@link
 * io.heliograph.archive.log.ShippedLog} reads it back, and {@link
 * io.heliograph.archive.log.ShippedObjects} lists its objects. Uploads and downloads run on virtual
 * threads; none outlives the shipper call or the log that started it.
 */
@NullMarked
package io.heliograph.archive.log;

import org.jspecify.annotations.NullMarked;
