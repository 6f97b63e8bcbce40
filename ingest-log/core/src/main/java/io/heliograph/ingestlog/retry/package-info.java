/**
 * Applies a request once although its exporter sends it again; see ADR 27 and
 * docs/format/request-digests.md.
 *
 * <p>The receiver gives a frame a {@link io.heliograph.ingestlog.retry.RequestDigests digest}. Each
 * store passes its frames through a {@link io.heliograph.ingestlog.retry.RetryFilter}, which is
 * confined to the store's consumer thread and committed with the store's log position.
 */
@NullMarked
package io.heliograph.ingestlog.retry;

import org.jspecify.annotations.NullMarked;
