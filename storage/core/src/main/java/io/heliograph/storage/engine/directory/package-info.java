/**
 * A store's directory as a whole: its manifest, the partitions found at startup, and offline tools
 * that read it.
 *
 * <p>Starting points: {@link io.heliograph.storage.engine.directory.StoreDirectory} and {@link
 * io.heliograph.storage.engine.directory.StoreVerifier}. Confined to one thread.
 */
@NullMarked
package io.heliograph.storage.engine.directory;

import org.jspecify.annotations.NullMarked;
