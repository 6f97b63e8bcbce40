package io.heliograph.base.file;

import java.io.IOException;

/**
 * Links the files of a running store into a snapshot, which opens like the store's directory after
 * a crash. The three steps run sequentially and in order. An {@link IOException} may mean that
 * background work has just replaced a file, in which case the caller repeats all three. A {@link
 * StorageException} means that the store is unfit to be copied.
 */
public interface StoreSnapshot {

  /** Links the files that can be linked while frames are applied. Any thread; may be slow. */
  default void prepare() throws IOException {}

  /** Links the remaining files. Consumer thread, between two frames; must not block. */
  default void capture() throws IOException {}

  /** Checks the linked files and removes any that don't belong. May be called from any thread. */
  default void finish() throws IOException {}
}
