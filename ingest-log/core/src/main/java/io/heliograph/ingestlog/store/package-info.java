/**
 * Code that the stores on the log share: how frames are read, and how a store that keeps rows in
 * pages follows the log.
 *
 * <p>Starting points: {@link io.heliograph.ingestlog.store.FrameReader} for every store, {@link
 * io.heliograph.ingestlog.store.PageStoreConsumer} for stores built on a page store. Both are
 * confined to the thread of the store's consumer.
 */
@NullMarked
package io.heliograph.ingestlog.store;

import org.jspecify.annotations.NullMarked;
