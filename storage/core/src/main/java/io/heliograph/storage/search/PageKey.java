package io.heliograph.storage.search;

import io.heliograph.storage.file.ReadableFile;
import io.heliograph.storage.view.LiveSource;

/**
 * Tells a page from all others of the process, in whichever snapshot: pages with equal keys have
 * the same rows. Immutable.
 */
public sealed interface PageKey {

  /**
   * A page in a file. It gets another key when its partition is sealed or written anew.
   *
   * @param file the opened file, not its path, which a file with other pages can take
   */
  record Written(ReadableFile file, long offset) implements PageKey {}

  /** Rows in memory, which the key holds on to: it is not to outlive the snapshot. */
  record Live(LiveSource rows) implements PageKey {}
}
