package io.heliograph.server.mode;

import io.heliograph.ingestlog.IngestLog;
import io.heliograph.server.config.ConfigException;
import java.nio.file.Path;

/** The archive as a server with an empty data directory needs it. */
public interface SnapshotSource {

  /**
   * For a single server without data, before it makes any: a restore needs an empty directory.
   *
   * @throws ConfigException if there is an archive
   */
  void requireNone();

  /**
   * Fills an empty directory with the newest snapshot from which a shared log goes on.
   *
   * @return false if there is none; the directory is as it was
   */
  boolean fill(Path root, IngestLog log) throws InterruptedException;
}
