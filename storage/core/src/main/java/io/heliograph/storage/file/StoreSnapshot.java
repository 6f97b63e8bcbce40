package io.heliograph.storage.file;

import java.io.IOException;

/**
 * The files of a running store on their way into a snapshot, which opens as the store's directory
 * does after a crash. The three steps are made in their order, never two at once. An {@link
 * IOException} may come of a file that background work has just replaced: then all three are made
 * again. A {@link StorageException} says that the store is not worth a copy.
 */
public interface StoreSnapshot {

  /** Links what can be linked while frames are applied. Any thread; may take long. */
  default void prepare() throws IOException {}

  /** Links the rest. Consumer thread, between two frames; waits for nothing. */
  default void capture() throws IOException {}

  /** Checks the linked files and removes any that don't belong. Any thread. */
  default void finish() throws IOException {}
}
