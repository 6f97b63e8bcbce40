package io.heliograph.server.storage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.server.config.ConfigException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;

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

  private static final String LOCK_FILE = "LOCK";

  private final Path root;
  private final FileChannel lockChannel;

  private DataDirectory(Path root, FileChannel lockChannel) {
    this.root = root;
    this.lockChannel = lockChannel;
  }

  /**
   * Creates the directory if it is missing, and locks it.
   *
   * @throws ConfigException if another process holds the lock, or the directory is not writable
   */
  public static DataDirectory open(Path root) {
    try {
      DurableFiles.createDirectories(root);
      return lock(root, FileChannel.open(root.resolve(LOCK_FILE), CREATE, WRITE), false);
    } catch (IOException e) {
      throw new ConfigException(
          "data-dir: cannot use '" + root + "': " + e + " (expected: a writable directory)");
    }
  }

  /**
   * Takes a shared lock, which keeps servers out while the directory is read. Changes nothing.
   *
   * @throws ConfigException if a server is using the directory, or none ever has
   */
  static DataDirectory openToRead(Path root) {
    try {
      return lock(root, FileChannel.open(root.resolve(LOCK_FILE), READ), true);
    } catch (IOException e) {
      throw new ConfigException(
          "data-dir: cannot read '"
              + root
              + "': "
              + e
              + " (expected: a directory with a LOCK file)");
    }
  }

  private static DataDirectory lock(Path root, FileChannel channel, boolean isShared)
      throws IOException {
    if (!tryLock(channel, isShared)) {
      channel.close();
      throw new ConfigException(
          "data-dir: '"
              + root
              + "' is in use by another process (each server needs its own data directory)");
    }
    return new DataDirectory(root, channel);
  }

  private static boolean tryLock(FileChannel channel, boolean isShared) throws IOException {
    try {
      return channel.tryLock(0, Long.MAX_VALUE, isShared) != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }

  public Path root() {
    return root;
  }

  public Path ingestLog() {
    return root.resolve("ingest-log");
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

  Path traces() {
    return root.resolve("traces");
  }

  Path logs() {
    return root.resolve("logs");
  }

  Path metrics() {
    return root.resolve("metrics");
  }

  Path documents() {
    return root.resolve("documents");
  }

  /** Removes the lock file from a directory whose content will be moved into another one. */
  public static void deleteLock(Path root) throws IOException {
    Files.deleteIfExists(root.resolve(LOCK_FILE));
  }

  @Override
  public void close() throws IOException {
    lockChannel.close();
  }
}
