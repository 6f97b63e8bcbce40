package io.heliograph.server.storage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.heliograph.base.file.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps other processes out of a data directory. Thread-safe.
 *
 * <p>A lock belongs to a file, not to its name: once {@code LOCK} is removed, a second server can
 * lock a new one. So a server locks two files, and {@linkplain #renew replaces} one that is
 * removed.
 */
final class DirectoryLock implements AutoCloseable {

  /** Earlier releases know only the first. */
  static final List<String> FILES = List.of("LOCK", "owner");

  private record Held(FileChannel channel, @Nullable Object fileKey) {}

  private final Path root;
  private final Map<Path, Held> held = new HashMap<>();

  DirectoryLock(Path root) {
    this.root = root;
  }

  /** Locks each file that is not locked under its name. False if another process has one. */
  synchronized boolean renew() throws IOException {
    for (String name : FILES) {
      Path file = root.resolve(name);
      Held old = held.get(file);
      if (old == null || !Files.exists(file) || !Objects.equals(old.fileKey, keyOf(file))) {
        DurableFiles.createDirectories(root);
        if (!lock(file, FileChannel.open(file, CREATE, WRITE), false)) {
          return false;
        }
      }
    }
    return true;
  }

  /**
   * Takes shared locks, and creates no file. False if a server is running.
   *
   * @throws NoSuchFileException if no server has ever used the directory
   */
  synchronized boolean share() throws IOException {
    List<Path> files = FILES.stream().map(root::resolve).filter(Files::exists).toList();
    if (files.isEmpty()) {
      throw new NoSuchFileException(root.resolve(FILES.getFirst()).toString());
    }
    for (Path file : files) {
      if (!lock(file, FileChannel.open(file, READ), true)) {
        return false;
      }
    }
    return true;
  }

  private boolean lock(Path file, FileChannel channel, boolean isShared) throws IOException {
    boolean isLocked = false;
    try {
      isLocked = channel.tryLock(0, Long.MAX_VALUE, isShared) != null;
    } catch (OverlappingFileLockException e) {
      // Another server in this process has the lock.
    } finally {
      if (!isLocked) {
        channel.close();
      }
    }
    Held old = isLocked ? held.put(file, new Held(channel, keyOf(file))) : null;
    if (old != null) {
      old.channel.close();
    }
    return isLocked;
  }

  private static @Nullable Object keyOf(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
  }

  @Override
  public synchronized void close() throws IOException {
    for (Held each : held.values()) {
      each.channel.close();
    }
    held.clear();
  }
}
