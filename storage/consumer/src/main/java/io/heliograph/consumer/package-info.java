/**
 * Code shared by the stores that consume the log: reading frames, and feeding a page store.
 *
 * <p>Starting points: {@link io.heliograph.consumer.FrameReader} for every store, which is
 * thread-safe, and {@link io.heliograph.consumer.PageStoreConsumer} for stores built on a page
 * store, which is confined to the thread of the store's consumer.
 */
@NullMarked
package io.heliograph.consumer;

import org.jspecify.annotations.NullMarked;
