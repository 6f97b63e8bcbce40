package io.heliograph.storage.remote;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.ReadableFile;
import java.nio.file.Path;

/**
 * Reads the data of evicted units, through a cache. Thread-safe; reads may wait for the network, so
 * consumers and lanes must not read.
 */
public interface RemoteObjects {

  /** For a server without an object store: every read fails with an explanation. */
  RemoteObjects NONE = (object, stub) -> new UnreachableFile(object, stub);

  /**
   * Opens an object as a file. Makes no request and holds no resources, so thousands may be open.
   *
   * <p>If the object is missing or the object store is unavailable, a read throws a {@link
   * CorruptFileException} whose cause is a {@link RemoteReadException}. Searches skip and report
   * that data as they do for corruption, but it must not be quarantined.
   *
   * @param stub used as the file's {@link ReadableFile#path}
   */
  ReadableFile open(RemoteObject object, Path stub);

  /**
   * Returns a file of an evicted unit in the current format. Objects are never overwritten, so one
   * may have been uploaded in an earlier format. Its new bytes are then built in memory, on each
   * call, so the caller should cache the result or what it decodes from it.
   *
   * @param file an opened object, or the part of it that is one file. It must stay open
   * @return the same instance if there is nothing to convert
   */
  default ReadableFile converted(ReadableFile file) {
    return file;
  }
}
