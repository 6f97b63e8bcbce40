package io.heliograph.server.storage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.heliograph.server.config.ConfigException;
import io.heliograph.storage.file.DurableFiles;
import io.heliograph.storage.file.FileLinks;
import io.heliograph.storage.file.StorageUnavailableException;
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

  /** Where frames are that broke a store. */
  public static final String SET_ASIDE = "set-aside";

  /** The detection's learned state, by tenant. */
  public static final String DETECTION = "detection";

  /** A server's notes on the log that it shares with others. */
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
   * Creates what is missing and takes the lock.
   *
   * @throws ConfigException when another process has it, or it cannot be written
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
   * Keeps servers out of a directory that is to be read as it is; changes nothing.
   *
   * @throws ConfigException when a server has it, or none ever had
   */
  static DataDirectory openToRead(Path root) {
    try {
      return lock(root, FileChannel.open(root.resolve(LOCK_FILE), READ), true);
    } catch (IOException e) {
      throw new ConfigException(
          "data-dir: cannot read '" + root + "': " + e + " (expected: a directory with a LOCK)");
    }
  }

  private static DataDirectory lock(Path root, FileChannel channel, boolean isShared)
      throws IOException {
    if (!tryLock(channel, isShared)) {
      channel.close();
      throw new ConfigException(
          "data-dir: '"
              + root
              + "' is in use by another process (expected: a directory of its own)");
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

  /** Frames that broke a store. */
  Path setAside() {
    return root.resolve(SET_ASIDE);
  }

  public Path cluster() {
    return root.resolve(CLUSTER);
  }

  /** Which topic the directory follows; there is none while its log is local. */
  public Path bookmark() {
    return cluster().resolve("bookmark");
  }

  public Path roster() {
    return cluster().resolve("roster");
  }

  /** Deletes a part that may be there, durably. */
  public void delete(Path part) {
    try {
      if (Files.exists(part)) {
        FileLinks.deleteTree(part);
        DurableFiles.forceDirectory(root);
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot delete: " + part, e);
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

  /** Takes the lock's file out of a directory that is to become a part of another. */
  public static void deleteLock(Path root) throws IOException {
    Files.deleteIfExists(root.resolve(LOCK_FILE));
  }

  @Override
  public void close() throws IOException {
    lockChannel.close();
  }
}
