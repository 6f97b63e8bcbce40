package io.heliograph.base.file;

import java.nio.file.Path;

/** Bytes in memory, read like a file. Thread-safe. */
public final class MemoryFile implements ReadableFile {

  private final Path path;
  private final byte[] content;

  /**
   * @param path used in error messages
   * @param content must not change afterwards
   */
  public MemoryFile(Path path, byte[] content) {
    this.path = path;
    this.content = content;
  }

  @Override
  public Path path() {
    return path;
  }

  @Override
  public long sizeBytes() {
    return content.length;
  }

  @Override
  public void read(long position, byte[] target, int targetOffset, int length) {
    if (position < 0 || position > content.length - length) {
      throw new CorruptFileException(path, position, "unexpected end of data");
    }
    System.arraycopy(content, (int) position, target, targetOffset, length);
  }

  @Override
  public void close() {}
}
