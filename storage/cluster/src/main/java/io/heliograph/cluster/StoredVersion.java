package io.heliograph.cluster;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.base.upgrade.ClusterVersion;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The highest {@link ClusterVersion} that this server has seen. A restart does not read all
 * heartbeats again, so a file keeps the version from falling. Thread-safe.
 */
public final class StoredVersion {

  private static final Logger LOG = LoggerFactory.getLogger(StoredVersion.class);

  private static final CheckedFile FORMAT = new CheckedFile("HGCV", 1);

  private final Path file;
  private volatile int version;
  private volatile int savedVersion;

  private StoredVersion(Path file, int savedVersion, int version) {
    this.file = file;
    this.savedVersion = savedVersion;
    this.version = version;
  }

  /**
   * Reads the file in a directory, if it exists.
   *
   * @param atLeast the version that the topic showed at startup
   * @throws StorageException if the file is corrupt, or has a later version than this server's
   */
  public static StoredVersion open(Path directory, int atLeast) {
    Path file = directory.resolve("version");
    int saved = FORMAT.read(file, in -> in.u32()).orElse(ClusterVersion.PREVIOUS);
    UnknownVersionException.checkNotNewer(file, saved, ClusterVersion.CURRENT);
    return new StoredVersion(file, saved, Math.max(saved, atLeast));
  }

  int get() {
    return version;
  }

  /** Called by the heartbeat consumer, for each frame. */
  void saw(int inLog) {
    if (inLog > version) {
      version = inLog;
      LOG.atInfo()
          .addKeyValue("version", inLog)
          .log("the upgrade is finished: the cluster version has risen");
    }
  }

  /** Called by the heartbeat consumer, before it checkpoints the frames that it has read. */
  void save() {
    int current = version;
    if (current > savedVersion) {
      ByteOutput out = new ByteOutput(Integer.BYTES);
      out.u32(current);
      FORMAT.write(file, out);
      savedVersion = current;
    }
  }
}
