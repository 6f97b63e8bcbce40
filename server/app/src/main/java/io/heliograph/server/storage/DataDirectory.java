package io.heliograph.server.storage;

import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileErrors;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.ReplacedFiles;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.ingestlog.Signal;
import io.heliograph.server.config.ConfigException;
import io.heliograph.upgrade.run.Upgrade;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directory that one server owns, and its layout.
 *
 * <p>A file lock keeps a second process out. Closing releases it.
 */
public final class DataDirectory implements AutoCloseable {

  /** The dead-letter directory, for frames that a store failed to apply. */
  public static final String SET_ASIDE = "set-aside";

  /** The trained state of anomaly detection, by tenant. */
  public static final String DETECTION = "detection";

  /** The server's local state about the shared log. */
  static final String CLUSTER = "cluster";

  /** The cache of the object store. */
  public static final String CACHE = "cache";

  /** An empty file with the time of {@link #upgradedAt}. */
  private static final String UPGRADED = "upgraded";

  private final Path root;
  private final DirectoryLock lock;

  private DataDirectory(Path root, DirectoryLock lock) {
    this.root = root;
    this.lock = lock;
  }

  /**
   * Creates the directory if it is missing, and locks it.
   *
   * @throws ConfigException if another process holds the lock, or the directory is not writable
   */
  public static DataDirectory open(Path root) {
    try {
      return lock(root, false);
    } catch (IOException e) {
      throw new ConfigException(
          "data-dir: cannot use '"
              + root
              + "': "
              + FileErrors.describe(e)
              + " (expected: a writable directory)");
    }
  }

  /**
   * Takes a shared lock, which keeps servers out while the directory is read. Changes nothing.
   *
   * @throws ConfigException if a server is using the directory, or none ever has
   */
  static DataDirectory openToRead(Path root) {
    try {
      return lock(root, true);
    } catch (IOException e) {
      throw new ConfigException(
          "data-dir: cannot read '"
              + root
              + "': "
              + FileErrors.describe(e)
              + " (expected: a directory with a LOCK file)");
    }
  }

  private static DataDirectory lock(Path root, boolean isShared) throws IOException {
    DirectoryLock lock = new DirectoryLock(root);
    boolean isLocked = false;
    try {
      isLocked = isShared ? lock.share() : lock.renew();
    } finally {
      if (!isLocked) {
        lock.close();
      }
    }
    if (!isLocked) {
      throw new ConfigException(
          "data-dir: '"
              + root
              + "' is in use by another process (each server needs its own data directory)");
    }
    return new DataDirectory(root, lock);
  }

  /**
   * Converts the files of earlier releases. Call it before anything reads the stores' files.
   *
   * @throws ConfigException if the free space does not suffice, or a disk operation fails
   */
  public void upgrade() {
    try {
      Upgrade upgrade = Upgrade.of(root);
      if (upgrade.isNeeded()) {
        FileTime stoppedAt = lastAppend();
        // A file that is too corrupt to convert is logged, and its store then finds it missing.
        var _ = upgrade.run();
        Files.setLastModifiedTime(Files.write(root.resolve(UPGRADED), new byte[0]), stoppedAt);
      }
    } catch (FileSystemException e) {
      throw new ConfigException("data-dir: " + FileErrors.describe(e));
    } catch (IOException e) {
      throw new ConfigException("data-dir: " + e.getMessage());
    }
  }

  /** A replica has no log of its own, and the other servers have run until now. */
  private FileTime lastAppend() throws IOException {
    if (!Files.exists(ingestLog())) {
      return FileTime.from(Instant.now());
    }
    try (Stream<Path> files = Files.walk(ingestLog())) {
      return FileTime.fromMillis(
          files.mapToLong(file -> file.toFile().lastModified()).max().orElseThrow());
    }
  }

  /** When an earlier release last ran on a directory, in Unix milliseconds; 0 if none has. */
  public static long upgradedAt(Path root) {
    try {
      return Files.getLastModifiedTime(root.resolve(UPGRADED)).toMillis();
    } catch (IOException _) {
      return 0;
    }
  }

  /** See {@link DirectoryLock#renew}. */
  boolean renewLock() throws IOException {
    return lock.renew();
  }

  public Path root() {
    return root;
  }

  public Path ingestLog() {
    return root.resolve(DataSnapshots.INGEST_LOG);
  }

  /** The dead-letter directory. */
  Path setAside() {
    return root.resolve(SET_ASIDE);
  }

  public Path cluster() {
    return root.resolve(CLUSTER);
  }

  /** The file that records which topic the directory follows; absent with a local log. */
  public Path bookmark() {
    return cluster().resolve("bookmark");
  }

  public Path members() {
    return cluster().resolve("roster");
  }

  /** Durably deletes a file or subdirectory, if it exists. */
  public void delete(Path part) {
    try {
      if (Files.exists(part)) {
        FileLinks.deleteTree(part);
        DurableFiles.forceDirectory(root);
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot delete part of the data directory: " + part, e);
    }
  }

  /** Deletes a local log that the stores no longer need. */
  public void deleteIngestLog() {
    Inventories.delete(root, DataSnapshots.INGEST_LOG);
    delete(ingestLog());
  }

  /** See {@link ReplacedFiles#moveAside}. */
  public Optional<Path> moveAside(Path part) throws IOException {
    return ReplacedFiles.moveAside(root, part);
  }

  Path store(Signal signal) {
    return root.resolve(signal.label());
  }

  Path documents() {
    return root.resolve("documents");
  }

  /** Removes the lock files from a directory whose content will be moved into another one. */
  public static void deleteLock(Path root) throws IOException {
    for (String name : DirectoryLock.FILES) {
      Files.deleteIfExists(root.resolve(name));
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
