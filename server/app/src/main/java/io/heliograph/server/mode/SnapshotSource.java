package io.heliograph.server.mode;

import io.heliograph.ingestlog.IngestLog;
import io.heliograph.kafkalog.TopicProbe;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.storage.Storage;
import java.nio.file.Path;

/** The archive operations that a server needs before it opens its log. */
public interface SnapshotSource {

  /**
   * Called by an empty single server before it writes data, which would prevent a restore.
   *
   * @throws ConfigException if there is an archive
   */
  void requireNone();

  /**
   * Restores an empty directory if the archive was written on an earlier topic.
   *
   * @throws ConfigException if the server would have to start without the archive's data
   */
  void restoreIfNeeded(
      Path root, TopicProbe topic, Storage.Config config, Storage.Environment environment)
      throws InterruptedException;

  /**
   * Checks that the archive accepts a directory on a topic. Called before the server joins the
   * topic, so that a rejected server leaves a new topic unused.
   *
   * @param hasLocalLog whether the directory was restored or a single server's
   * @throws ConfigException if it does not
   */
  void admit(Path root, TopicProbe topic, boolean hasLocalLog) throws InterruptedException;

  /**
   * Fills an empty directory with the newest snapshot from which the shared log can continue.
   *
   * @return false if there is none; the directory is then unchanged
   */
  boolean fill(Path root, IngestLog log) throws InterruptedException;
}
