package io.heliograph.server.mode;

import io.heliograph.ingestlog.IngestLog;
import io.heliograph.kafkalog.TopicProbe;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.storage.DataDirectory;
import io.heliograph.server.storage.Storage;
import io.heliograph.server.storage.StoreReplacement;
import java.io.IOException;
import java.nio.file.Path;

/** The archive operations that a server needs before it opens its log. */
public interface SnapshotSource {

  /**
   * Called by an empty single server before it writes data, which would prevent a restore.
   *
   * @throws ConfigException if there is an archive
   */
  void requireNone();

  /** Replaces the lost sealed partitions and blocks that have a copy. No store may be open. */
  void recoverUnits(Path root, boolean isShared);

  /** Applies the shipped copies of frames that a single server's log has lost. */
  void replayShipped(
      DataDirectory directory, Storage.Config config, Storage.Environment environment)
      throws IOException, InterruptedException;

  /** Provides copies of a single server's stores, from which its local log continues. */
  StoreReplacement.Source ownStores(
      Path root, Storage.Config config, Storage.Environment environment);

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
