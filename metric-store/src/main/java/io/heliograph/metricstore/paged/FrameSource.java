package io.heliograph.metricstore.paged;

import java.nio.file.Path;

/** The checksummed frames of a file. Thread-safe. */
public interface FrameSource {

  /** The file to name in errors. */
  Path path();

  /**
   * Returns the verified payload of a frame.
   *
   * @throws io.heliograph.base.file.CorruptFileException if it is corrupt or cannot be fetched
   */
  byte[] frame(long offset);
}
