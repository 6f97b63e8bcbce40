package io.heliograph.base.file;

import java.nio.file.Path;

/** A byte range of another file, which it does not close. Equal only to itself. Thread-safe. */
public final class FilePart implements ReadableFile {

  private final ReadableFile parent;
  private final long offset;
  private final long sizeBytes;

  public FilePart(ReadableFile parent, long offset, long sizeBytes) {
    this.parent = parent;
    this.offset = offset;
    this.sizeBytes = sizeBytes;
  }

  @Override
  public Path path() {
    return parent.path();
  }

  @Override
  public long sizeBytes() {
    return sizeBytes;
  }

  @Override
  public void read(long position, byte[] target, int targetOffset, int length) {
    if (position < 0 || position > sizeBytes - length) {
      throw new CorruptFileException(
          path(), offset + position, "unexpected end of file part at byte " + sizeBytes);
    }
    parent.read(offset + position, target, targetOffset, length);
  }

  @Override
  public void close() {}
}
