package io.heliograph.objectstore;

import io.heliograph.base.file.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/**
 * The temporary files in which objects are written before they get their final names. Other
 * processes also write here, so only age identifies an abandoned file. Thread-safe.
 */
final class StagedFiles {

  /** Cannot collide with a key, because no key begins with a dot. */
  static final String DIRECTORY = ".staged";

  /** A writer that pauses longer loses its file, and its write fails. */
  static final Duration ABANDONED_AFTER = Duration.ofHours(1);

  private static final int BUFFER_BYTES = 256 << 10;

  private final Path directory;
  private volatile Instant nextSweep = Instant.MIN;

  StagedFiles(Path root) {
    this.directory = root.resolve(DIRECTORY);
  }

  /** Writes the content to a new file and fsyncs it. The caller deletes the file. */
  Path write(String key, Content content) throws IOException {
    if (!Files.isDirectory(directory)) {
      createIfAbsent(directory);
    }
    Path file = directory.resolve(UUID.randomUUID().toString());
    try {
      copy(key, content, file);
      // The clock of the file system, which may be another machine's.
      sweepIfDue(Files.getLastModifiedTime(file).toInstant());
      return file;
    } catch (IOException | RuntimeException e) {
      try {
        Files.deleteIfExists(file);
      } catch (IOException suppressed) {
        e.addSuppressed(suppressed);
      }
      throw e;
    }
  }

  /** Creates a directory, but not its parent. */
  static void createIfAbsent(Path directory) throws IOException {
    try {
      Files.createDirectory(directory);
    } catch (FileAlreadyExistsException e) {
      if (Files.isRegularFile(directory)) {
        throw new IOException(directory + " is a file, not a directory", e);
      }
    }
  }

  private static void copy(String key, Content content, Path file) throws IOException {
    long size = content.sizeBytes();
    try (InputStream from = new ExactStream(content.open(0, size), key, size, _ -> {});
        FileChannel to =
            FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      byte[] buffer = new byte[Math.clamp(size, 1, BUFFER_BYTES)];
      for (int count; (count = from.readNBytes(buffer, 0, buffer.length)) > 0; ) {
        DurableFiles.writeFully(to, ByteBuffer.wrap(buffer, 0, count));
      }
      to.force(true);
    }
  }

  private void sweepIfDue(Instant now) throws IOException {
    if (now.isBefore(nextSweep)) {
      return;
    }
    nextSweep = now.plus(ABANDONED_AFTER);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        deleteIfOlder(file, now.minus(ABANDONED_AFTER));
      }
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
  }

  private static void deleteIfOlder(Path file, Instant limit) throws IOException {
    try {
      if (Files.getLastModifiedTime(file).toInstant().isBefore(limit)) {
        Files.delete(file);
      }
    } catch (NoSuchFileException _) {
      // Its writer has already moved or deleted it.
    }
  }
}
