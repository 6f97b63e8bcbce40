package io.heliograph.base.inventory;

import java.io.IOException;

/** Reads the revision of a store's file, without reading its data or changing it. Thread-safe. */
public interface Probe {

  /**
   * @throws java.nio.file.NoSuchFileException if the file, or one of a directory's files, is
   *     missing
   * @throws io.heliograph.base.file.CorruptFileException if it is truncated or invalid
   */
  Revision revisionOf(Entry entry) throws IOException;
}
