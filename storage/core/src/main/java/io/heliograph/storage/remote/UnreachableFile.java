package io.heliograph.storage.remote;

import io.heliograph.base.file.ReadableFile;
import java.nio.file.Path;

/** The data of an evicted unit on a server that was started without its object store. */
record UnreachableFile(RemoteObject object, Path path) implements ReadableFile {

  @Override
  public long sizeBytes() {
    return object.sizeBytes();
  }

  @Override
  public void read(long position, byte[] target, int targetOffset, int length) {
    throw new RemoteReadException(object, "object-store.url is not set", null).at(path);
  }

  @Override
  public void close() {}
}
