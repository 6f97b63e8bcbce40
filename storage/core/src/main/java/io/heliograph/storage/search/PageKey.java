package io.heliograph.storage.search;

import io.heliograph.base.file.ReadableFile;
import io.heliograph.storage.view.LiveSource;

/**
 * Identifies a page within the process, across snapshots: pages with equal keys have the same rows.
 * Immutable.
 */
public sealed interface PageKey {

  /**
   * A page in a file. It gets another key when its partition is sealed or rewritten.
   *
   * @param file the opened file, not its path, which a different file can reuse
   */
  record Written(ReadableFile file, long offset) implements PageKey {}

  /** Rows in memory. The key references them, so it must not outlive the snapshot. */
  record Live(LiveSource rows) implements PageKey {}
}
