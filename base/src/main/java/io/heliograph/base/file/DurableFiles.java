package io.heliograph.base.file;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * File operations whose results survive a power loss.
 *
 * <p>A file's name is durable only after its directory is fsynced, and its content only after the
 * file is. A failed fsync is never retried on the same file, because the kernel may have marked the
 * lost pages clean.
 */
public final class DurableFiles {

  /**
   * The suffix of a file that is not published yet. Leftovers are deleted when a directory is
   * opened.
   */
  public static final String TEMPORARY_SUFFIX = ".tmp";

  private DurableFiles() {}

  /**
   * Publishes {@code content} under {@code target}: after a crash there is either the old file or
   * the whole new one.
   */
  public static void writeAtomically(Path target, ByteBuffer content) throws IOException {
    Path temporary = target.resolveSibling(target.getFileName() + TEMPORARY_SUFFIX);
    try (FileChannel channel =
        FileChannel.open(
            temporary,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      writeFully(channel, content);
      channel.force(true);
    }
    Files.move(
        temporary, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    forceDirectory(requireNonNull(target.toAbsolutePath().getParent(), "parent of target"));
  }

  /** Publishes a copy of a file that fits in memory, as {@link #writeAtomically} does. */
  public static void copyAtomically(ReadableFile source, Path target) throws IOException {
    byte[] content = new byte[Math.toIntExact(source.sizeBytes())];
    source.read(0, content, 0, content.length);
    writeAtomically(target, ByteBuffer.wrap(content));
  }

  /**
   * Creates a file for a secret, readable only by its owner on POSIX file systems.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the file exists; it is not changed
   */
  public static void createPrivate(Path file, ByteBuffer content) throws IOException {
    FileAttribute<?>[] attributes =
        file.getFileSystem().supportedFileAttributeViews().contains("posix")
            ? new FileAttribute<?>[] {
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
            }
            : new FileAttribute<?>[0];
    try (FileChannel channel =
        FileChannel.open(
            file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), attributes)) {
      writeFully(channel, content);
      channel.force(true);
    }
    forceDirectory(requireNonNull(file.toAbsolutePath().getParent(), "parent of file"));
  }

  /** Writes all remaining bytes of {@code buffer} at the channel's position. */
  public static void writeFully(FileChannel channel, ByteBuffer buffer) throws IOException {
    while (buffer.hasRemaining()) {
      channel.write(buffer);
    }
  }

  /** Makes creations, renames and deletions in {@code directory} durable. */
  public static void forceDirectory(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /**
   * Creates {@code directory} and its missing parents, and makes each new name durable. An existing
   * directory's name is made durable too, because its creator may have been killed before the
   * fsync.
   */
  public static void createDirectories(Path directory) throws IOException {
    Path absolute = directory.toAbsolutePath();
    Path parent = absolute.getParent();
    if (parent == null) {
      return;
    }
    if (!Files.isDirectory(absolute)) {
      createDirectories(parent);
      // Not createDirectory: another thread may be creating it, too.
      Files.createDirectories(absolute);
      forceDirectory(parent);
    } else if (Files.isReadable(parent)) {
      forceDirectory(parent);
    }
  }
}
