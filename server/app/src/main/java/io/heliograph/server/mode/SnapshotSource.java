package io.heliograph.server.mode;

import io.heliograph.ingestlog.IngestLog;
import io.heliograph.server.config.ConfigException;
import java.nio.file.Path;

/** The archive operations that a server with an empty data directory needs. */
public interface SnapshotSource {

  /**
   * Called by an empty single server before it writes data, which would prevent a restore.
   *
   * @throws ConfigException if there is an archive
   */
  void requireNone();

  /**
   * Fills an empty directory with the newest snapshot from which the shared log can continue.
   *
   * @return false if there is none; the directory is then unchanged
   */
  boolean fill(Path root, IngestLog log) throws InterruptedException;
}
