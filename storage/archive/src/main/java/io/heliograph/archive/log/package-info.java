/**
 * The log of a single server in an object store. The format is described in {@code
 * docs/format/shipped-log.md}.
 *
 * <p>{@link io.heliograph.archive.log.LogShipper} is the way in, {@link
 * io.heliograph.archive.log.ShippedLog} the way out, and {@link
 * io.heliograph.archive.log.ShippedObjects} says what is there. Uploads and downloads run on
 * virtual threads; none outlives the call of the shipper, or the log, that began it.
 */
@NullMarked
package io.heliograph.archive.log;

import org.jspecify.annotations.NullMarked;
