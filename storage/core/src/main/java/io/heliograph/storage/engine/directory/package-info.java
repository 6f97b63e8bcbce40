/**
 * A store's directory as a whole: its manifest, what a start finds in it, and the tools that read
 * it while no process has it open.
 *
 * <p>Starting points: {@link io.heliograph.storage.engine.directory.StoreDirectory} and {@link
 * io.heliograph.storage.engine.directory.StoreVerifier}. Confined to one thread.
 */
@NullMarked
package io.heliograph.storage.engine.directory;

import org.jspecify.annotations.NullMarked;
