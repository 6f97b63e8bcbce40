package io.heliograph.base.file;

import java.nio.file.Path;
import java.util.List;

/**
 * Several files, read as their concatenation. Closing closes all of them. Thread-safe.
 *
 * @param path used in error messages
 */
public record JoinedFiles(Path path, List<ReadableFile> files) implements ReadableFile {

  @Override
  public long sizeBytes() {
    return files.stream().mapToLong(ReadableFile::sizeBytes).sum();
  }

  @Override
  public void read(long position, byte[] target, int targetOffset, int length) {
    if (position < 0 || position > sizeBytes() - length) {
      throw new CorruptFileException(path, position, "unexpected end of data");
    }
    long start = 0;
    for (ReadableFile file : files) {
      long from = Math.max(position, start);
      long to = Math.min(position + length, start + file.sizeBytes());
      if (from < to) {
        file.read(from - start, target, targetOffset + (int) (from - position), (int) (to - from));
      }
      start += file.sizeBytes();
    }
  }

  @Override
  public void close() {
    files.forEach(ReadableFile::close);
  }
}
