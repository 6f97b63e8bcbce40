package io.heliograph.storage.remote;

import io.heliograph.base.file.ReadableFile;
import java.nio.file.Path;

/**
 * A unit prepared for upload. Its bytes stay readable until it is closed, even if the store
 * changes. Thread-safe.
 */
public interface PackedUnit extends AutoCloseable {

  /** The bytes that the store reads by position once the unit is evicted. */
  ReadableFile data();

  /** The summary file, which a stub needs besides the key. It is small compared with the data. */
  Path summary();

  @Override
  void close();
}
