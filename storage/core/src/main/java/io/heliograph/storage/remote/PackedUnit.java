package io.heliograph.storage.remote;

import io.heliograph.storage.file.ReadableFile;
import java.nio.file.Path;

/**
 * A unit as it is uploaded. Its bytes stay readable until it is closed, whatever the store does
 * meanwhile. Thread-safe.
 */
public interface PackedUnit extends AutoCloseable {

  /** The bytes that the store reads by position once the unit is evicted. */
  ReadableFile data();

  /** The file with what a stub needs besides the key: small beside the data. */
  Path summary();

  @Override
  void close();
}
