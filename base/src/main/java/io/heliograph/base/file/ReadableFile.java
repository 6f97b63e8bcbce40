package io.heliograph.base.file;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;

/**
 * A file read by position, by many threads at once. Mapped into memory on the default file system,
 * read through a channel on any other one and while the file still grows. Thread-safe.
 */
public interface ReadableFile extends AutoCloseable {

  /** Opens a file that no longer changes. */
  static ReadableFile open(Path path) throws IOException {
    return path.getFileSystem().equals(FileSystems.getDefault())
        ? MappedFile.open(path)
        : ChannelFile.open(path);
  }

  /** Opens a file that still grows: bytes are readable as soon as they were written. */
  static ReadableFile openGrowing(Path path) throws IOException {
    return ChannelFile.open(path);
  }

  Path path();

  /** The file's current length in bytes. */
  long sizeBytes();

  /**
   * Fills {@code target[targetOffset, targetOffset + length)} from {@code position}.
   *
   * @throws CorruptFileException if the file is too short
   * @throws StorageUnavailableException if an I/O error occurs
   */
  void read(long position, byte[] target, int targetOffset, int length);

  /** Reads bytes whose length comes from the file itself, and so may be corrupt. */
  default byte[] read(long position, long length) {
    if (length < 0 || length > Math.min(Integer.MAX_VALUE, sizeBytes() - position)) {
      throw new CorruptFileException(path(), position, "file is truncated");
    }
    byte[] bytes = new byte[(int) length];
    read(position, bytes, 0, bytes.length);
    return bytes;
  }

  /** Whether the file is known to be closed, so that data cached from it is no longer needed. */
  default boolean isClosed() {
    return false;
  }

  @Override
  void close();
}
