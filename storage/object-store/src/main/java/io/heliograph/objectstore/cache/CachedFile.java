package io.heliograph.objectstore.cache;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.RemoteReadException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;

/** An object as a file. It has no state of its own. */
record CachedFile(BlockCache cache, RemoteObject object, Path path) implements ReadableFile {

  @Override
  public long sizeBytes() {
    return object.sizeBytes();
  }

  @Override
  public void read(long position, byte[] target, int targetOffset, int length) {
    Objects.checkFromIndexSize(targetOffset, length, target.length);
    if (position < 0 || position > sizeBytes() - length) {
      throw new CorruptFileException(
          path,
          position,
          "read beyond the end of the file, whose size is "
              + sizeBytes()
              + " (expected: "
              + length
              + " bytes at "
              + position
              + ")");
    }
    try {
      cache.read(object, new Range(position, position + length), target, targetOffset);
    } catch (IOException e) {
      String reason =
          e instanceof NoSuchFileException
              ? "it is not in the object store"
              : Objects.requireNonNullElse(e.getMessage(), e.toString());
      throw new RemoteReadException(object, reason, e).at(path);
    }
  }

  @Override
  public void close() {}
}
